#pragma once
// Which of the system's WMI libraries are replaced by those of management/wmi.
#include "preload/files.hpp"

namespace clus::preload {

inline constexpr Library kMi{L"mi.dll", "MI_Application_InitializeV1"};

// Follows CLUSAPI_WMI. The default is true under Wine, and false on Windows.
bool wants_wmi();

// The same, if the folder has the files.
bool serves_wmi(const std::wstring& folder);

// Returns our file for the name that a program loads, or an empty string. `hooks` lies in the folder of our files.
std::wstring wmi_replacement_for(std::wstring_view name, HMODULE hooks);

}  // namespace clus::preload
