#pragma once
// Decides whether a request may change the host, which is the real computer. The hooks and management/wmi share the
// rule.
//
// A request is meant for a simulated computer if it names that computer, even the program's own node, or if the process
// belongs to a PowerShell session on a simulated computer. The request may then change the host only if
// CLUSAPI_ALLOW_ON_HOST lists the program or the subject, such as "registry" or "services". SUBJECT@PID allows a single
// process. The variables are read at each call, because a script block may set them. Thread-safe.
#include <string>
#include <string_view>

#include "preload/portable/windows_programs.hpp"

namespace clus::preload {

inline constexpr wchar_t kAllowVariable[] = L"CLUSAPI_ALLOW_ON_HOST";

enum class Addressed { Locally, ByName };

bool is_in_session();
bool is_allowed(std::wstring_view subject);
bool protects_host(std::wstring_view subject, Addressed addressed);

// Records a use of something that is not simulated, as the empty file gaps/KIND/NAME (see src/launch/gaps.hpp). Returns
// the file's path, or "" on failure or without a state folder.
std::wstring note_gap(const wchar_t* kind, const std::wstring& name);

// Records, for a warning, that a program on a simulated node has changed the real computer. Does nothing in a
// PowerShell session or if the change is allowed. Preserves the last error.
void note_change_of_host(std::wstring_view subject) noexcept;

}  // namespace clus::preload
