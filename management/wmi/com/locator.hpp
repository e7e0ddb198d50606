#pragma once
// IWbemLocator. It connects by the table in routing.hpp.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// `system_class` is the locator that gets the other connections.
ComPtr<IWbemLocator> make_locator(REFCLSID system_class = __uuidof(WbemLocator));

}  // namespace clus::wmi
