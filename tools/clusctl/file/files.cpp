#include "files.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>

#include "../failure.hpp"
#include "../text.hpp"
#if defined(_WIN32)
#include <io.h>
#include <windows.h>

#include "base/full_path.hpp"
#endif

namespace clusctl::file {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLargestFile_mib = 64;

struct CloseFile {
  void operator()(std::FILE* file) const { std::fclose(file); }
};
using File = std::unique_ptr<std::FILE, CloseFile>;

// Platform-specific file access. create_file() fails if the file exists. Outside Windows it sets a private file's mode
// on creation, so that no other user can open the file in between.
#if defined(_WIN32)
fs::path native(const std::string& path) { return wide(path); }
File open_file(const fs::path& path, const char* mode) { return File(_wfopen(path.c_str(), wide(mode).c_str())); }
File create_file(const fs::path& path, bool /*is_private*/) {
  const int file = _wopen(path.c_str(), _O_WRONLY | _O_CREAT | _O_EXCL | _O_BINARY, _S_IREAD | _S_IWRITE);
  return File(file < 0 ? nullptr : _fdopen(file, "wb"));
}
// Returns whether the path is a device, link or directory. Uses Win32, because the C runtime recognizes neither links
// nor paths with a "\\?\" or "\\.\" prefix.
bool is_special_file(const std::string& path) {
  if (clus::kind_of_file(path) == clus::FileKind::Device) return true;
  const DWORD attributes = GetFileAttributesW(native(path).c_str());
  return attributes != INVALID_FILE_ATTRIBUTES &&
         (attributes & (FILE_ATTRIBUTE_REPARSE_POINT | FILE_ATTRIBUTE_DIRECTORY)) != 0;
}
#else
fs::path native(const std::string& path) { return path; }
File open_file(const fs::path& path, const char* mode) { return File(std::fopen(path.c_str(), mode)); }
File create_file(const fs::path& path, bool is_private) {
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, is_private ? 0600 : 0666);
  return File(file < 0 ? nullptr : fdopen(file, "wb"));
}
bool is_special_file(const std::string& path) {
  std::error_code ignored;
  const fs::file_status status = fs::symlink_status(path, ignored);
  return fs::exists(status) && !fs::is_regular_file(status);
}
#endif

[[noreturn]] void fail_with(const std::string& path, const char* what, const std::string& why) {
  throw Failure{kFailed, path + ": cannot be " + what + ": " + why, {}};
}

}  // namespace

std::string read_file(const std::string& path) {
  const File opened = path == "-" ? File() : open_file(native(path_of(path)), "rb");
  if (path != "-" && !opened) fail_with(path, "read", std::strerror(errno));
#if defined(_WIN32)
  if (!opened) _setmode(_fileno(stdin), _O_BINARY);
#endif
  std::FILE* const file = opened ? opened.get() : stdin;
  std::string bytes, block(std::size_t{1} << 16U, '\0');
  while (const std::size_t count = std::fread(block.data(), 1, block.size(), file)) {
    bytes.append(block, 0, count);
    if (bytes.size() > kLargestFile_mib << 20U)
      fail_with(path, "read", "a cluster file has at most " + std::to_string(kLargestFile_mib) + " MiB");
  }
  if (std::ferror(file)) fail_with(path, "read", std::strerror(errno));
  return bytes;
}

void write_file(const std::string& path, const std::string& text, bool is_private) {
  std::error_code error, ignored;
  const fs::path target = native(path_of(path));
  // Write a link, pipe or device in place, because renaming a temporary file over it would replace it.
  const bool is_direct = is_special_file(path_of(path));
  const fs::file_status old = is_direct ? fs::file_status() : fs::status(target, ignored);
  fs::path written = target;
  File file = is_direct ? open_file(target, "wb") : File();
  for (int number = 1; !is_direct && !file && (number == 1 || errno == EEXIST); ++number) {
    written = native(path_of(path) + ".new" + std::to_string(number));
    file = create_file(written, is_private);
  }
  if (!file) fail_with(path, "written", std::strerror(errno));
  if (is_private && is_direct && fs::is_regular_file(target, ignored))
    fs::permissions(target, fs::perms::owner_read | fs::perms::owner_write, error);
  if (!is_private && !is_direct && fs::exists(old)) fs::permissions(written, old.permissions(), error);
  if (!error && (std::fwrite(text.data(), 1, text.size(), file.get()) != text.size() || std::fflush(file.get()) != 0))
    error.assign(errno, std::generic_category());
  file.reset();
  if (!error && !is_direct) fs::rename(written, target, error);
  if (!error) return;
  if (!is_direct) fs::remove(written, ignored);
  fail_with(path, "written", error.message());
}

}  // namespace clusctl::file
