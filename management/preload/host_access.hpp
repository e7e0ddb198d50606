#pragma once
// Decides whether a request may change the host. The hooks and management/wmi share this rule.
//
// A request is meant for a simulated computer if it names one, even the program's own node, or if the process belongs to
// a PowerShell session on one. Such a request may change the host only as far as CLUSAPI_ALLOW_ON_HOST lists its subject
// or its program. SUBJECT@PID allows it for one process. The variables are read at each call, because a script block may set them. Threads: any.
#include <string>
#include <string_view>

#include "preload/portable/windows_programs.hpp"

namespace clus::preload {

inline constexpr wchar_t kAllowVariable[] = L"CLUSAPI_ALLOW_ON_HOST";

enum class Addressed { Locally, ByName };

bool is_in_session();
bool is_allowed(std::wstring_view subject);
bool protects_host(std::wstring_view subject, Addressed addressed);

// Records a gap of src/launch/gaps.hpp. Returns its file, or an empty string if there is no state folder.
std::wstring note_gap(const wchar_t* kind, const std::wstring& name);

// Records that this program changes the host, if it runs on a node and nobody has allowed that. It keeps the last error.
void note_change_of_host(std::wstring_view subject) noexcept;

}  // namespace clus::preload
