#include "resutils/os/host.hpp"

namespace clus::resutils::os {

Text full_path(const Text& path) {
  if (path.starts_with(L"\\\\?\\")) return path;
  for (Text full(MAX_PATH, 0);;) {
    const DWORD cch = GetFullPathNameW(path.c_str(), static_cast<DWORD>(full.size()), full.data(), nullptr);
    if (cch == 0) return path;
    if (cch < full.size()) return full.substr(0, cch);
    full.resize(cch);
  }
}

Result<Text> mount_point_of(const Text& path) {
  Text found(path.size() + MAX_PATH, 0);
  if (!GetVolumePathNameW(path.c_str(), found.data(), static_cast<DWORD>(found.size()))) return last_error();
  return Text(found.c_str());
}

bool exists(const Text& path) { return GetFileAttributesW(path.c_str()) != INVALID_FILE_ATTRIBUTES; }

Status make_folder(const Text& path) {
  if (CreateDirectoryW(path.c_str(), nullptr)) return {};
  const Error error = last_error();
  const DWORD attributes = GetFileAttributesW(path.c_str());
  return attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_DIRECTORY) ? Error::None : error;
}

Environment own_environment() {
  const auto free_strings = [](LPWSTR strings) { FreeEnvironmentStringsW(strings); };
  const std::unique_ptr<WCHAR, decltype(free_strings)> block(GetEnvironmentStringsW(), free_strings);
  if (!block) throw std::bad_alloc();
  Environment environment;
  for (LPCWSTR entry = block.get(); *entry; entry += environment.back().size() + 1) environment.emplace_back(entry);
  return environment;
}

Result<Text> expand_variables(const Text& text) {
  for (Text expanded(text.size() + 1, 0);;) {
    const DWORD cch = ExpandEnvironmentStringsW(text.c_str(), expanded.data(), static_cast<DWORD>(expanded.size()));
    if (cch == 0) return last_error();
    if (cch <= expanded.size()) return Text(expanded.c_str());
    expanded.resize(cch);
  }
}

}  // namespace clus::resutils::os
