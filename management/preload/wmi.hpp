#pragma once
// Decides which of the system's WMI libraries are replaced by ours, from management/wmi.
#include "preload/files.hpp"

namespace clus::preload {

inline constexpr Library kMi{L"mi.dll", "MI_Application_InitializeV1"};

// Returns whether CLUSAPI_WMI turns our WMI libraries on. The default is true under Wine, and false on Windows.
bool wants_wmi();

// Returns whether our WMI libraries are turned on and present in `folder`.
bool serves_wmi(const std::wstring& folder);

// Returns the path of our DLL that replaces the WMI library `name`, or "". Our DLLs are in the folder of `hooks`.
std::wstring wmi_replacement_for(std::wstring_view name, HMODULE hooks);

}  // namespace clus::preload
