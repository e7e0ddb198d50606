#pragma once
// Warns when a program connects to root\MSCluster while our WMI is off.
//
// COM clients, scripts and System.Management all connect through IWbemLocator::ConnectServer. One slot in the method
// table of the system's locator changes, and each call goes on unchanged. So this needs no file of src/wmi.
#include <windows.h>

#include <string_view>

namespace clus::preload {

// Call it for each module that is loaded without a replacement.
void watch_system_wmi(std::wstring_view name, HMODULE module);

}  // namespace clus::preload
