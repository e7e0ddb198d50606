#pragma once
// Decides whether a request may change the host. The hooks and management/wmi share this rule.
//
// A request is meant for a simulated computer if it names one, even the program's own node, or if the process belongs to
// a PowerShell session on one. Such a request may change the host only as far as CLUSAPI_ALLOW_ON_HOST lists its subject
// or its program. SUBJECT@PID allows it for one process. The variables are read at each call, because a script block may set them. Threads: any.
#include <string>
#include <string_view>

namespace clus::preload {

inline constexpr wchar_t kAllowVariable[] = L"CLUSAPI_ALLOW_ON_HOST";

enum class Addressed { Locally, ByName };

bool is_in_session();
bool is_allowed(std::wstring_view subject);
bool protects_host(std::wstring_view subject, Addressed addressed);

// Both ignore case. * stands for any text, and % for any without a space.
bool matches(std::wstring_view pattern, std::wstring_view text);
bool matches_any(std::wstring_view patterns, std::wstring_view text, std::wstring_view separators = L",");

std::wstring without_extension(std::wstring_view file);

}  // namespace clus::preload
