// Implements full_path.hpp for Windows, following Microsoft's "File path formats on Windows systems". Win32 does the
// normalization, in long_path().
#include <windows.h>

#include <algorithm>

#include "base/full_path.hpp"
#include "base/process_identity.hpp"
#include "base/text.hpp"
#include "base/windows_path.hpp"

namespace clus {
namespace {

constexpr std::string_view kVerbatimPrefix = R"(\\?\)", kDevicePrefix = R"(\\.\)";

bool has_separator_at(std::string_view path, std::size_t at) {
  return at < path.size() && (path[at] == '\\' || path[at] == '/');
}

bool begins_with_drive(std::string_view path) { return path.size() >= 2 && path[1] == ':'; }

// Converts a path that begins with \\?\ or \\.\ to a plain drive or UNC path. Other devices get the \\.\ prefix.
std::string in_plain_spelling(std::string_view path) {
  const std::string rest(path.substr(kDevicePrefix.size()));
  if (same_folded(rest.substr(0, 4), "UNC\\")) return '\\' + rest.substr(3);
  if (begins_with_drive(rest) && rest.size() == 2) return rest + '\\';
  return begins_with_drive(rest) && rest[2] == '\\' ? rest : std::string(kDevicePrefix) + rest;
}

// Returns the absolute path as GetFullPathNameW normalizes it, or an empty string if Windows rejects the path.
std::string normalized_by_windows(const std::string& path) {
  const std::wstring wide = long_path(path);
  const std::string text = to_utf8(std::u16string(wide.begin(), wide.end())).value_or("");
  return text.size() > kDevicePrefix.size() ? in_plain_spelling(text) : std::string();
}

// Returns the volume part of an absolute path: C:, \\server\share or \\.\Volume{...}.
std::string volume_of(const std::string& folder) {
  return folder.substr(0, begins_with_drive(folder) ? 2 : folder.find('\\', folder.find('\\', 2) + 1));
}

// Returns whether the path names a device itself, such as \\.\NUL, rather than a file on a volume.
bool is_whole_device(const std::string& path) {
  return path.starts_with(kDevicePrefix) && path.find('\\', kDevicePrefix.size()) == std::string::npos;
}

// Prepends `base` to a relative path, because Win32 resolves paths only against the process's current folder.
std::string with_base_applied(const std::string& path, const std::string& base) {
  if (base.empty() || is_full_path(path) || is_whole_device(normalized_by_windows(path))) return path;
  const std::string folder = normalized_by_windows(base + '\\');
  if (has_separator_at(path, 0)) return volume_of(folder) + path;
  if (!begins_with_drive(path)) return folder + '\\' + path;
  return same_folded(path.substr(0, 2), volume_of(folder)) ? folder + '\\' + path.substr(2) : path;
}

std::string verbatim_in_plain_spelling(std::string path) {
  std::ranges::replace(path, '/', '\\');
  while (path.size() > kVerbatimPrefix.size() && path.back() == '\\') path.pop_back();
  return in_plain_spelling(path);
}

}  // namespace

bool is_full_path(std::string_view path) {
  return begins_with_drive(path) ? has_separator_at(path, 2) : has_separator_at(path, 0) && has_separator_at(path, 1);
}

Result<std::string> full_path(const std::string& path, const std::string& base) {
  std::string whole = normalized_by_windows(with_base_applied(path, base));
  if (whole.empty() || whole.back() == '.' || whole.back() == ' ') return Error::InvalidName;
  if (path.starts_with(kVerbatimPrefix) && whole != verbatim_in_plain_spelling(path)) return Error::InvalidName;
  return whole;
}

std::string parent_folder(const std::string& path) {
  const std::string folder = path.substr(0, std::max(path.rfind('\\'), volume_of(path).size()));
  return folder.size() == 2 ? folder + '\\' : folder;
}

bool lies_below(const std::string& folder, const std::string& path) {
  return !folder.empty() && fold_case(path).starts_with(fold_case(folder.ends_with('\\') ? folder : folder + '\\'));
}

FileKind kind_of_file(const std::string& path) {
  const std::string whole = normalized_by_windows(path);
  if (is_whole_device(whole) || same_folded(volume_of(whole), R"(\\.\pipe)")) return FileKind::Device;
  const ProcessIdentity identity;
  const DWORD attributes = GetFileAttributesW(long_path(path).c_str());
  if (attributes == INVALID_FILE_ATTRIBUTES)
    return GetLastError() == ERROR_ACCESS_DENIED ? FileKind::Denied : FileKind::Missing;
  return (attributes & FILE_ATTRIBUTE_DIRECTORY) != 0 ? FileKind::Folder : FileKind::File;
}

}  // namespace clus
