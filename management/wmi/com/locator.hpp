#pragma once
// Implements IWbemLocator, which connects to a simulated namespace or to the system's WMI, as routing.hpp specifies.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// Creates a locator. Connections that are not simulated are forwarded to the system's locator of class `system_class`.
ComPtr<IWbemLocator> make_locator(REFCLSID system_class = __uuidof(WbemLocator));

}  // namespace clus::wmi
