#pragma once
// Creates the CIM_Error instances that describe failed MI operations.
#include "wmi/mi/instance.hpp"

namespace clus::wmi::mi {

std::shared_ptr<Instance> error_details(const cim::Failure& failure);

extern const UtilitiesFT kUtilitiesTable;

}  // namespace clus::wmi::mi
