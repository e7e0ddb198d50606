#include "preload/host_access.hpp"

#include "preload/files.hpp"

namespace clus::preload {

bool matches(std::wstring_view pattern, std::wstring_view text) {
  for (; !pattern.empty() && pattern[0] != L'*' && pattern[0] != L'%'; pattern.remove_prefix(1), text.remove_prefix(1))
    if (text.empty() || !same_path(pattern.substr(0, 1), text.substr(0, 1))) return false;
  if (pattern.empty()) return text.empty();
  for (; !matches(pattern.substr(1), text); text.remove_prefix(1))
    if (text.empty() || (pattern[0] == L'%' && text[0] == L' ')) return false;
  return true;
}

bool matches_any(std::wstring_view patterns, std::wstring_view text, std::wstring_view separators) {
  for (std::size_t begin = 0, end = 0; end != std::wstring_view::npos; begin = end + 1) {
    end = patterns.find_first_of(separators, begin);
    if (matches(patterns.substr(begin, end - begin), text)) return true;
  }
  return false;
}

std::wstring without_extension(std::wstring_view file) { return std::wstring(file.substr(0, file.rfind(L'.'))); }

bool is_in_session() { return !environment_variable(L"CLUSAPI_REMOTE_SESSION").empty(); }

bool is_allowed(std::wstring_view subject) {
  const std::wstring allowed = environment_variable(kAllowVariable);
  if (allowed.empty()) return false;
  const std::wstring file(file_name(program_of(GetCurrentProcess())));
  const auto lists = [&](std::wstring_view name) { return matches_any(allowed, name, L", "); };
  const std::wstring of_this_process = std::wstring(subject) + L'@' + std::to_wstring(GetCurrentProcessId());
  return lists(subject) || lists(file) || lists(without_extension(file)) || lists(of_this_process);
}

bool protects_host(std::wstring_view subject, Addressed addressed) {
  return (addressed == Addressed::ByName || is_in_session()) && !is_allowed(subject);
}

}  // namespace clus::preload
