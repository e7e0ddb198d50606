#pragma once
// Warns when a program connects to the real root\MSCluster namespace because our WMI libraries are turned off.
//
// COM clients, scripts and System.Management all connect through IWbemLocator::ConnectServer, so that vtable slot of
// the system's locator is hooked. For the MI API, the function table of the system's sessions is hooked. The hooks pass
// each call on unchanged, and need no binary of management/wmi.
#include <windows.h>

#include <string_view>

namespace clus::preload {

// Hooks a newly loaded WMI library of the system, to warn of connections to root\MSCluster. Call this after each load
// of a DLL that was not redirected.
void watch_system_wmi(std::wstring_view name, HMODULE module);
// Hooks the system's mi.dll, if loaded, to warn of requests to root\MSCluster. Call this at startup, because the
// program may import mi.dll.
void watch_system_mi();

}  // namespace clus::preload
