#include <windows.h>

#include <sddl.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <iterator>
#include <memory>

#include "base/file_retry_windows.hpp"
#include "base/folder_security_windows.hpp"
#include "base/log_system.hpp"
#include "base/windows_path.hpp"

namespace clus::log::system {

namespace {

struct LocalFreeOf {
  void operator()(void* memory) const { LocalFree(memory); }
};

HANDLE handle_of(std::intptr_t handle) { return reinterpret_cast<HANDLE>(handle); }

// Returns the descriptor of a new file: null in a managed folder, whose ACL it inherits. Elsewhere it admits SYSTEM,
// Administrators, this user and the folder's owner, who must be able to continue a log that an administrator has begun.
std::unique_ptr<void, LocalFreeOf> descriptor_for(const std::wstring& file) {
  const FolderSecurity folder(file.substr(0, file.rfind(L'\\') + 1));  // C:\ and not C:
  if (folder.is_managed()) return nullptr;
  const std::wstring user = access_for_user();
  if (user.empty()) return nullptr;
  const std::wstring rules = L"D:P(A;;FA;;;SY)(A;;FA;;;BA)" + user + (folder.owner() ? access_for(folder.owner()) : L"");
  PSECURITY_DESCRIPTOR descriptor = nullptr;
  ConvertStringSecurityDescriptorToSecurityDescriptorW(rules.c_str(), SDDL_REVISION_1, &descriptor, nullptr);
  return std::unique_ptr<void, LocalFreeOf>(descriptor);
}

HANDLE open_with(const std::wstring& path, DWORD access, DWORD disposition, SECURITY_ATTRIBUTES* attributes, DWORD flags) {
  return CreateFileW(path.c_str(), access, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, attributes, disposition,
                     FILE_ATTRIBUTE_NORMAL | flags, nullptr);
}

bool is_same_file(HANDLE one, HANDLE other) {
  BY_HANDLE_FILE_INFORMATION a{}, b{};
  return GetFileInformationByHandle(one, &a) && GetFileInformationByHandle(other, &b) &&
         a.dwVolumeSerialNumber == b.dwVolumeSerialNumber && a.nFileIndexHigh == b.nFileIndexHigh &&
         a.nFileIndexLow == b.nFileIndexLow;
}

// Opens the file of this name and never what a link leads to. A reparse point that is no link is opened once more: Windows
// fetches its contents only for those who open it as a plain file.
HANDLE open_itself(const std::wstring& path, DWORD access, DWORD disposition, SECURITY_ATTRIBUTES* attributes) {
  const HANDLE file = open_with(path, access, disposition, attributes, FILE_FLAG_OPEN_REPARSE_POINT);
  FILE_ATTRIBUTE_TAG_INFO info{};
  if (file == INVALID_HANDLE_VALUE || !GetFileInformationByHandleEx(file, FileAttributeTagInfo, &info, sizeof info)) return file;
  if ((info.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) == 0) return file;
  HANDLE whole = INVALID_HANDLE_VALUE;
  if (!is_link(info.FileAttributes, info.ReparseTag)) whole = open_with(path, access, OPEN_EXISTING, nullptr, 0);
  if (whole != INVALID_HANDLE_VALUE && !is_same_file(file, whole)) {  // a link has come in its place
    CloseHandle(whole);
    whole = INVALID_HANDLE_VALUE;
  }
  CloseHandle(file);
  if (whole == INVALID_HANDLE_VALUE) SetLastError(ERROR_ACCESS_DENIED);
  return whole;
}

// The descriptor is built only where the file is missing.
HANDLE open_or_create(const std::wstring& name, DWORD access) {
  const HANDLE existing = open_itself(name, access, OPEN_EXISTING, nullptr);
  if (existing != INVALID_HANDLE_VALUE || GetLastError() != ERROR_FILE_NOT_FOUND) return existing;
  const auto descriptor = descriptor_for(name);
  SECURITY_ATTRIBUTES attributes{sizeof attributes, descriptor.get(), FALSE};
  return open_itself(name, access, OPEN_ALWAYS, &attributes);
}

// Hashes of the paths whose last wait has timed out. Files are opened anew for each line, so one that stays unavailable
// would otherwise delay every call. A process has a log, its lock and a trace.
constinit std::array<std::atomic<std::size_t>, 4> g_unavailable{};
constinit std::atomic<unsigned> g_timeouts{0};

HANDLE open_owned(const std::string& path, DWORD access) {
  const ProcessIdentity identity;
  const std::wstring name = long_path(path);
  const std::size_t hash = std::hash<std::string>{}(path);
  FileRetry retry;
  HANDLE file = INVALID_HANDLE_VALUE;
  while ((file = open_or_create(name, access)) == INVALID_HANDLE_VALUE) {
    if (std::find(g_unavailable.begin(), g_unavailable.end(), hash) != g_unavailable.end()) return file;
    if (retry.has_timed_out()) g_unavailable[g_timeouts++ % g_unavailable.size()] = hash;
    if (!retry.pause(name)) return file;
  }
  std::replace(g_unavailable.begin(), g_unavailable.end(), hash, std::size_t{0});
  return file;
}

}  // namespace

Result<File> File::open_log(const std::string& path) {
  // Without FILE_WRITE_DATA every write goes to the end, wherever that is by then.
  const HANDLE handle = open_owned(path, FILE_APPEND_DATA | FILE_READ_ATTRIBUTES | SYNCHRONIZE);
  if (handle == INVALID_HANDLE_VALUE) return from_win32(GetLastError());
  File file{reinterpret_cast<Handle>(handle)};
  if (GetFileType(handle) != FILE_TYPE_DISK) return Error::NotSupported;
  return file;
}

Result<File> File::open_lock(const std::string& path) {
  const HANDLE handle = open_owned(path, GENERIC_READ | GENERIC_WRITE);
  if (handle == INVALID_HANDLE_VALUE) return from_win32(GetLastError());
  return File{reinterpret_cast<Handle>(handle)};
}

File::~File() {
  if (handle_ != kNone) CloseHandle(handle_of(handle_));
}

std::size_t File::size() const {
  LARGE_INTEGER size{};
  return GetFileSizeEx(handle_of(handle_), &size) ? static_cast<std::size_t>(size.QuadPart) : 0;
}

bool File::try_lock() {
  OVERLAPPED first_byte{};
  return LockFileEx(handle_of(handle_), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &first_byte) != 0;
}

void File::append(std::string_view line, bool) {
  DWORD written = 0;
  WriteFile(handle_of(handle_), line.data(), static_cast<DWORD>(line.size()), &written, nullptr);
}

// Does not wait for a scanner: the next line tries again.
bool replace_file(const std::string& from, const std::string& to) {
  const ProcessIdentity identity;
  return MoveFileExW(long_path(from).c_str(), long_path(to).c_str(), MOVEFILE_REPLACE_EXISTING) != 0;
}

void write_to_stderr(std::string_view line) {
  DWORD written = 0;
  WriteFile(GetStdHandle(STD_ERROR_HANDLE), line.data(), static_cast<DWORD>(line.size()), &written, nullptr);
}

unsigned long process_id() { return GetCurrentProcessId(); }

}  // namespace clus::log::system
