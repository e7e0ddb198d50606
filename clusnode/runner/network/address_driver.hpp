#pragma once
// The driver of the resource types IP Address and IPv6 Address.
#include <memory>

#include "runner/network/floating_addresses.hpp"

namespace clus::runner::network {

std::unique_ptr<Driver> drive_address(FloatingAddresses& addresses, const AddressGrant& grant, Voice voice);

}  // namespace clus::runner::network
