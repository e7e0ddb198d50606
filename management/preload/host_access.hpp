#pragma once
// Keeps requests that are meant for a simulated computer from changing the real computer (the "host"). The hooks and
// management/wmi share these functions. Thread-safe.
//
// A request is meant for a simulated computer if it names one, or comes from a PowerShell remoting session on one. It
// may change the host only if CLUSAPI_ALLOW_ON_HOST lists the program, or a category such as "registry" or "services".
// CATEGORY@PID allows a single process. The variable is read at each call, because a script may set it.
#include <string>
#include <string_view>

#include "preload/portable/windows_programs.hpp"

namespace clus::preload {

inline constexpr wchar_t kAllowVariable[] = L"CLUSAPI_ALLOW_ON_HOST";

enum class Addressed { Locally, ByName };

bool is_in_session();
bool is_allowed(std::wstring_view subject);
bool protects_host(std::wstring_view subject, Addressed addressed);

// Records that the program used something that is not simulated, so that the test run can warn about it at the end
// (src/launch/gaps.hpp). Returns the path of the marker file, or "" if it cannot be created.
std::wstring note_gap(const wchar_t* kind, const std::wstring& name);

// Records that a program on a simulated node has changed the real computer, so that the test run warns about it. Does
// nothing in a PowerShell remoting session, or if CLUSAPI_ALLOW_ON_HOST allows the change. Preserves the last error.
void note_change_of_host(std::wstring_view subject) noexcept;

}  // namespace clus::preload
