#include "resutils/path.hpp"

namespace clus::resutils {
namespace {

constexpr std::size_t kVerbatimSize = 4;

bool begins_with_name(TextView path, TextView name) { return same_name(path.substr(0, name.size()), name); }

}  // namespace

bool has_drive(TextView path) {
  return path.size() >= 2 && path[1] == ':' && (path[0] | 0x20) >= 'a' && (path[0] | 0x20) <= 'z';
}

bool is_verbatim(TextView path) {
  return path.starts_with(CLUSAPI_TEXT("\\\\?\\")) || path.starts_with(CLUSAPI_TEXT("\\\\.\\"));
}

std::size_t behind_name(TextView path, std::size_t at) {
  const std::size_t end = path.find('\\', at);
  return end == TextView::npos ? path.size() : end + 1;
}

std::size_t root_size(TextView path) {
  if (has_drive(path)) return path.size() == 2 || path[2] == '\\' ? behind_name(path, 0) : 0;
  if (!path.starts_with(CLUSAPI_TEXT("\\\\"))) return 0;
  const std::size_t second = behind_name(path, behind_name(path, 2));
  if (!is_verbatim(path)) return second;
  const bool is_device = begins_with_name(path.substr(kVerbatimSize), CLUSAPI_TEXT("GLOBALROOT\\"));
  if (!is_device && !begins_with_name(path.substr(kVerbatimSize), CLUSAPI_TEXT("UNC\\"))) return second;
  const std::size_t fourth = behind_name(path, behind_name(path, second));
  return is_device && begins_with_name(path.substr(fourth), CLUSAPI_TEXT("Partition")) ? behind_name(path, fourth)
                                                                                       : fourth;
}

bool is_valid_path(TextView path) {
  constexpr std::size_t kLongestPath = 32'767, kLongestName = 255;
  if (path.empty() || path.size() > kLongestPath) return false;
  if (is_verbatim(path))
    path.remove_prefix(kVerbatimSize);
  else if (path.size() > 2 && is_separator(path[0]) && is_separator(path[1]))
    path.remove_prefix(2);  // a UNC path: the server name follows
  else if (is_separator(path[0]))
    return path.size() == 1 || (!is_separator(path[1]) && !has_drive(path.substr(1)) && is_valid_path(path.substr(1)));
  if (path.empty() || is_separator(path[0])) return false;
  std::size_t name_size = 0;
  for (std::size_t i = has_drive(path) ? 2 : 0; i < path.size(); ++i) {
    if (path[i] < ' ' || TextView(CLUSAPI_TEXT("<>:\"|?*")).find(path[i]) != TextView::npos) return false;
    name_size = is_separator(path[i]) ? 0 : name_size + 1;
    if (name_size > kLongestName || (is_separator(path[i]) && is_separator(path[i - 1]))) return false;
  }
  return true;
}

}  // namespace clus::resutils
