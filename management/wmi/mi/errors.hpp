#pragma once
// The CIM_Error that comes with a failure.
#include "wmi/mi/instance.hpp"

namespace clus::wmi::mi {

std::shared_ptr<Instance> error_details(const cim::Failure& failure);

extern const UtilitiesFT kUtilitiesTable;

}  // namespace clus::wmi::mi
