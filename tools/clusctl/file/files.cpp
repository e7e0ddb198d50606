#include "files.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>

#include "../failure.hpp"
#include "../text.hpp"
#if defined(_WIN32)
#include <fcntl.h>
#include <io.h>
#endif

namespace clusctl::file {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLargestFile_mib = 64;

struct CloseFile {
  void operator()(std::FILE* file) const { std::fclose(file); }
};
using File = std::unique_ptr<std::FILE, CloseFile>;

#if defined(_WIN32)
fs::path native(const std::string& path) { return wide(path); }
File open_file(const fs::path& path, const char* mode) { return File(_wfopen(path.c_str(), wide(mode).c_str())); }
#else
fs::path native(const std::string& path) { return path; }
File open_file(const fs::path& path, const char* mode) { return File(std::fopen(path.c_str(), mode)); }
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
  const fs::file_status old = fs::symlink_status(target, ignored);
  const bool is_direct = fs::exists(old) && !fs::is_regular_file(old);  // a link, a pipe or a device stays what it is
  const fs::path written = is_direct ? target : native(path_of(path) + ".new");
  File file = open_file(written, "wb");
  if (!file) fail_with(path, "written", std::strerror(errno));
  if (!is_direct && (is_private || fs::exists(old)))
    fs::permissions(written, is_private ? fs::perms::owner_read | fs::perms::owner_write : old.permissions(), error);
  if (!error && (std::fwrite(text.data(), 1, text.size(), file.get()) != text.size() || std::fflush(file.get()) != 0))
    error.assign(errno, std::generic_category());
  file.reset();
  if (!error && !is_direct) fs::rename(written, target, error);
  if (!error) return;
  if (!is_direct) fs::remove(written, ignored);
  fail_with(path, "written", error.message());
}

}  // namespace clusctl::file
