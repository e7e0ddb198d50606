#include <windows.h>

#include <utility>

#include "base/file_retry_windows.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/file.hpp"
#include "store/sqlite/windows_path.hpp"

namespace clus::store {
namespace {

bool missing(DWORD code) { return code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND; }

bool lock_file(HANDLE file, DWORD flags, DWORD byte = 0) {
  OVERLAPPED start = {};
  start.Offset = byte;
  if (LockFileEx(file, flags | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &start)) return true;
  const DWORD code = GetLastError();
  if (code == ERROR_LOCK_VIOLATION || code == ERROR_IO_PENDING) return false;
  fail_windows(Error::LockViolation, "cannot lock a file of the state folder");
}

}  // namespace

std::string to_narrow(const std::wstring& wide) {
  const auto text = to_utf8(std::u16string(wide.begin(), wide.end()));
  if (!text) fail(Error::InvalidName, "a path is not valid UTF-16");
  return *text;
}

std::wstring absolute_path(const std::string& utf8) {
  std::wstring path = long_path(utf8);
  if (path.empty()) fail(Error::InvalidName, "not a usable path: " + utf8);
  return path;
}

void fail_windows(Error otherwise, const std::string& what) {
  const DWORD code = GetLastError();
  if (code == ERROR_TOO_MANY_OPEN_FILES)
    fail(Error::NotEnoughMemory, "This program has too many open files. Close some. (" + what + ")");
  Error error = otherwise;
  if (code == ERROR_DISK_FULL || code == ERROR_HANDLE_DISK_FULL) error = Error::DiskFull;
  if (code == ERROR_ACCESS_DENIED || code == ERROR_WRITE_PROTECT) error = Error::AccessDenied;
  if (code == ERROR_FILENAME_EXCED_RANGE) error = Error::PathTooLong;
  if (code == ERROR_NOT_ENOUGH_MEMORY || code == ERROR_OUTOFMEMORY) error = Error::NotEnoughMemory;
  fail(error, what + ": Windows error " + std::to_string(code));
}

std::optional<File> File::open(const std::string& path, bool create) {
  const std::wstring name = to_wide(path);
  HANDLE handle = INVALID_HANDLE_VALUE;
  const bool opened = access_file(name, [&] {
    handle = CreateFileW(name.c_str(), GENERIC_READ | GENERIC_WRITE, kShareAll, nullptr, create ? OPEN_ALWAYS : OPEN_EXISTING,
                         FILE_ATTRIBUTE_NORMAL, nullptr);
    return handle != INVALID_HANDLE_VALUE;
  });
  if (opened) return File(handle);
  if (missing(GetLastError()) && !create) return std::nullopt;
  fail_windows(Error::AccessDenied, "cannot open " + path);
}

File File::create(const std::string& path) { return *open(path, true); }
std::optional<File> File::open(const std::string& path) { return open(path, false); }

File::File(File&& other) noexcept : handle_(std::exchange(other.handle_, kNone)) {}

void File::after_fork_in_child() noexcept {}

File::~File() {
  if (handle_ != kNone) CloseHandle(handle_);
}

bool File::try_lock(Lock kind, unsigned byte) {
  return lock_file(handle_, kind == Lock::Shared ? 0 : LOCKFILE_EXCLUSIVE_LOCK, byte);
}

bool File::locked_elsewhere() {   // there is no way to ask; the folder's lock keeps others from being disturbed
  if (!lock_file(handle_, 0)) return true;
  unlock();
  return false;
}

void File::unlock(unsigned byte) noexcept {
  OVERLAPPED start = {};
  start.Offset = byte;
  UnlockFileEx(handle_, 0, 1, 0, &start);
}

std::int64_t File::size() const {
  LARGE_INTEGER size;
  if (!GetFileSizeEx(handle_, &size)) fail_windows(Error::ReadFault, "cannot examine a file of the state folder");
  return size.QuadPart;
}

void File::write_at_start(const std::string& bytes) {
  OVERLAPPED start = {};
  DWORD written = 0;
  const auto size = static_cast<DWORD>(bytes.size());
  if (WriteFile(handle_, bytes.data(), size, &written, &start) && written == size) return;
  fail_windows(Error::WriteFault, "cannot write to the state folder");
}

std::string File::read_at_start(std::size_t size) const {
  std::string bytes(size, '\0');
  OVERLAPPED start = {};
  DWORD read = 0;
  if (!ReadFile(handle_, bytes.data(), static_cast<DWORD>(size), &read, &start) && GetLastError() != ERROR_HANDLE_EOF)
    fail_windows(Error::ReadFault, "cannot read in the state folder");
  bytes.resize(read);
  return bytes;
}

std::int64_t file_size(const std::string& path) {
  WIN32_FILE_ATTRIBUTE_DATA data;
  const std::wstring name = to_wide(path);
  if (access_file(name, [&] { return GetFileAttributesExW(name.c_str(), GetFileExInfoStandard, &data) != 0; })) {
    return static_cast<std::int64_t>((static_cast<std::uint64_t>(data.nFileSizeHigh) << 32) | data.nFileSizeLow);
  }
  if (missing(GetLastError())) return -1;
  fail_windows(Error::AccessDenied, "cannot examine " + path);
}

FileId file_id(const std::string&) noexcept { return 0; }

std::optional<std::int64_t> free_space(const std::string& path) {
  const ProcessIdentity identity;
  ULARGE_INTEGER bytes;
  const std::wstring folder = to_wide(path.substr(0, path.rfind('\\') + 1));
  if (!GetDiskFreeSpaceExW(folder.c_str(), &bytes, nullptr, nullptr)) return std::nullopt;
  return static_cast<std::int64_t>(bytes.QuadPart);
}

void remove_file(const std::string& path) noexcept {
  try {
    const std::wstring name = to_wide(path);
    access_file(name, [&] { return DeleteFileW(name.c_str()) != 0; });
  } catch (const std::bad_alloc&) {
    log::warning("store: a file stays because memory is short");
  }
}

void rename_file(const std::string& from, const std::string& to) {
  const std::wstring source = to_wide(from), target = to_wide(to);
  if (!access_file(source, [&] { return MoveFileExW(source.c_str(), target.c_str(), MOVEFILE_WRITE_THROUGH) != 0; })) {
    fail_windows(Error::WriteFault, "cannot create " + to);
  }
}

std::vector<std::string> files_in(const std::string& folder) {
  const ProcessIdentity identity;
  std::vector<std::string> names;
  WIN32_FIND_DATAW found;
  const HANDLE listing = FindFirstFileW(to_wide(folder + "\\*").c_str(), &found);
  if (listing == INVALID_HANDLE_VALUE) fail_windows(Error::AccessDenied, "cannot list " + folder);
  do {
    if (!(found.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY)) names.push_back(to_narrow(found.cFileName));
  } while (FindNextFileW(listing, &found));
  FindClose(listing);
  return names;
}

}  // namespace clus::store
