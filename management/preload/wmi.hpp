#pragma once
// Decides which of the system's WMI libraries are replaced by ours, from management/wmi.
#include "preload/files.hpp"

namespace clus::preload {

inline constexpr Library kMi{L"mi.dll", "MI_Application_InitializeV1"};
inline constexpr wchar_t kWmiEngine[] = L"clusapi-cim.dll";

// Returns the path of our DLL that replaces the WMI library `name`, or "". Our DLLs are in the folder of `hooks`.
std::wstring wmi_replacement_for(std::wstring_view name, HMODULE hooks);

}  // namespace clus::preload
