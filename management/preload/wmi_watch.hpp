#pragma once
// Warns when a program connects to root\MSCluster while our WMI is off.
//
// COM clients, scripts and System.Management all connect through IWbemLocator::ConnectServer. One slot in the method
// table of the system's locator changes, and each call goes on unchanged. For MI, it is the table of the system's sessions. So this needs no binary of management/wmi.
#include <windows.h>

#include <string_view>

namespace clus::preload {

// Call it for each module that is loaded without a replacement.
void watch_system_wmi(std::wstring_view name, HMODULE module);
// Call it at the start, because the program may import mi.dll.
void watch_system_mi();

}  // namespace clus::preload
