#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdlib>

#include "resutils/os/host.hpp"
#include "resutils/path.hpp"

namespace clus::resutils::os {
namespace {

Error error_of_errno(int number) {
  switch (number) {
    case ENOENT:
    case ENOTDIR:
      return Error::PathNotFound;
    case EEXIST:
      return Error::AlreadyExists;
    case EACCES:
    case EPERM:
    case EROFS:
      return Error::AccessDenied;
    case ENOSPC:
    case EDQUOT:
      return Error::DiskFull;
    case ENAMETOOLONG:
      return Error::PathTooLong;
    default:
      return Error::GenFailure;
  }
}

std::string parent_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, std::max<std::size_t>(slash, 1));
}

// Returns the longest existing prefix of a path, with symbolic links resolved.
Result<std::string> existing_part(std::string path) {
  for (;; path = parent_of(path)) {
    const std::unique_ptr<char, decltype(&std::free)> real(realpath(path.c_str(), nullptr), std::free);
    if (real) return std::string(real.get());
    if (path == parent_of(path)) return error_of_errno(errno);
  }
}

}  // namespace

Text full_path(const Text& path) {
  if (is_verbatim(path) || !has_drive(path) || (path.size() > 2 && !is_separator(path[2]))) return path;
  Text plain = path, full = path.substr(0, 2);
  std::replace(plain.begin(), plain.end(), u'/', u'\\');
  for (std::size_t at = 2, end = 0; at < plain.size(); at = end + 1) {
    end = std::min(plain.find('\\', at), plain.size());
    const TextView name = TextView(plain).substr(at, end - at);
    if (name == u"..")
      full.resize(std::min(full.size(), full.rfind('\\')));
    else if (!name.empty() && name != u".")
      full.append(1, '\\').append(name);
  }
  return full.size() == 2 || plain.back() == '\\' ? full + u'\\' : full;
}

Result<Text> mount_point_of(const Text& path) {
  if (const std::size_t size = root_size(path)) return path[size - 1] == '\\' ? path.substr(0, size) : path + u'\\';
  const auto name = narrow(TextView(path).substr(0, PATH_MAX));
  auto folder = name ? existing_part(*name) : name.error();
  if (!folder) return folder.error();
  struct stat here = {}, above = {};
  if (stat(folder->c_str(), &here) != 0) return error_of_errno(errno);
  while (*folder != "/" && stat(parent_of(*folder).c_str(), &above) == 0 && above.st_dev == here.st_dev)
    *folder = parent_of(*folder);
  return wide(*folder == "/" ? *folder : *folder + '/');
}

// Always returns false on Linux, because callers ask only about Windows paths on simulated shared volumes.
bool exists(const Text&) { return false; }

Status make_folder(const Text& path) {
  if (has_drive(path) || path.find('\\') != Text::npos) return Error::BadPathname;
  const auto name = narrow(path);
  if (!name) return name.error();
  if (mkdir(name->c_str(), 0777) == 0) return {};
  const Error error = error_of_errno(errno);
  struct stat found = {};
  return stat(name->c_str(), &found) == 0 && S_ISDIR(found.st_mode) ? Error::None : error;
}

Environment own_environment() {
  Environment environment;
  for (char** entry = environ; entry && *entry; ++entry)
    if (**entry) environment.push_back(wide(*entry));
  return environment;
}

Result<Text> expand_variables(const Text& text) {
  Text expanded;
  std::size_t done = 0;
  for (std::size_t begin = text.find('%'), end = 0; begin != Text::npos; begin = end) {
    end = text.find('%', begin + 1);
    if (end == Text::npos) break;
    const auto name = narrow(TextView(text).substr(begin + 1, end - begin - 1));
    const char* const value = name ? std::getenv(name->c_str()) : nullptr;
    if (!value) continue;  // undefined variable: keep the text; its closing % may open the next variable
    expanded.append(text, done, begin - done).append(wide(value));
    done = end + 1;
    end = text.find('%', done);
  }
  return expanded.append(text, done);
}

}  // namespace clus::resutils::os
