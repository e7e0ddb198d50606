#include "preload/preload.hpp"

#include <algorithm>

#include "preload/files.hpp"
#include "preload/handle.hpp"
#include "preload/image.hpp"
#include "preload/report.hpp"
#include "preload/wmi.hpp"

namespace clus::preload {
namespace {

// The reason why preloading into a process failed; empty on success.
using Obstacle = std::wstring;

Obstacle failed(const wchar_t* what) {
  const DWORD error = GetLastError();
  return what + (L" (error " + std::to_wstring(error) + L")");
}

bool is_wow64(HANDLE process) {
  BOOL result = FALSE;
  return IsWow64Process(process, &result) && result;
}

// Returns whether the process runs ARM code. That includes an AnyCPU program on ARM64, whose header says x86.
bool runs_as_arm(HANDLE process, const Image& image) {
  if (image.machine() != IMAGE_FILE_MACHINE_I386) return image.machine() != IMAGE_FILE_MACHINE_AMD64;
  const auto get_machines = find_export<BOOL(WINAPI*)(HANDLE, USHORT*, USHORT*)>(L"kernel32.dll", "IsWow64Process2");
  USHORT emulated = 0, native = 0;
  return get_machines && get_machines(process, &emulated, &native) && emulated == IMAGE_FILE_MACHINE_UNKNOWN &&
         native == IMAGE_FILE_MACHINE_ARM64;
}

bool loads_only_signed_dlls(HANDLE process) {
  PROCESS_MITIGATION_BINARY_SIGNATURE_POLICY policy{};
  return GetProcessMitigationPolicy(process, ProcessSignaturePolicy, &policy, sizeof policy) &&
         (policy.MicrosoftSignedOnly || policy.StoreSignedOnly);
}

bool is_remote(const std::wstring& path) {
  const std::wstring plain = path.starts_with(L"\\\\?\\") ? path.substr(4) : path;
  return plain.find(L':') != 1 || GetDriveTypeW(plain.substr(0, 3).c_str()) == DRIVE_REMOTE;
}

bool loads_only_local_dlls(HANDLE process) {
  PROCESS_MITIGATION_IMAGE_LOAD_POLICY policy{};
  return GetProcessMitigationPolicy(process, ProcessImageLoadPolicy, &policy, sizeof policy) && policy.NoRemoteImages;
}

// Returns false only if the process's token is known to lack access to `file`, as in another account or a sandbox.
bool may_load(HANDLE process, const std::wstring& file) {
  HANDLE opened = nullptr;
  const Handle primary(OpenProcessToken(process, TOKEN_DUPLICATE, &opened) ? opened : nullptr);
  const Handle token(primary && DuplicateToken(primary.get(), SecurityIdentification, &opened) ? opened : nullptr);
  constexpr SECURITY_INFORMATION kParts =
      OWNER_SECURITY_INFORMATION | GROUP_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION;
  DWORD cb = 0;
  GetFileSecurityW(file.c_str(), kParts, nullptr, 0, &cb);
  std::vector<char> descriptor(cb);
  // Assume access to a remote file, because a file server checks access against its own groups.
  if (!token || is_remote(file) || !GetFileSecurityW(file.c_str(), kParts, descriptor.data(), cb, &cb)) return true;
  GENERIC_MAPPING mapping{FILE_GENERIC_READ, FILE_GENERIC_WRITE, FILE_GENERIC_EXECUTE, FILE_ALL_ACCESS};
  PRIVILEGE_SET privileges{};
  DWORD cb_privileges = sizeof privileges, granted = 0;
  BOOL is_allowed = FALSE;
  return !AccessCheck(descriptor.data(), token.get(), FILE_READ_DATA | FILE_EXECUTE, &mapping, &privileges,
                      &cb_privileges, &granted, &is_allowed) ||
         is_allowed;
}

std::string ascii(std::wstring_view text) {
  std::string narrow;
  for (const wchar_t unit : text) narrow += static_cast<char>(unit);
  return narrow;
}

// Returns `folder` in a form that a PE import directory can hold: ASCII, and short enough. Tries the 8.3 name too.
std::optional<std::string> importable(const std::wstring& folder) {
  wchar_t short_form[MAX_PATH] = L"";
  GetShortPathNameW(folder.c_str(), short_form, MAX_PATH);
  for (const std::wstring& form : {folder, std::wstring(short_form)}) {
    if (form.empty() || (form + kHooks.file).size() >= MAX_PATH) continue;
    if (std::all_of(form.begin(), form.end(), [](wchar_t unit) { return unit < 0x80; })) return ascii(form);
  }
  return {};
}

// Adds the libraries to the front of the import directory, so that they load first. Returns false if that is
// impossible.
bool load_by_import(const Image& image, const std::wstring& folder, const std::vector<Library>& libraries) {
  const auto prefix = importable(folder);
  if (!prefix || image.is_managed()) return false;
  std::vector<Import> imports;
  for (const Library& each : libraries) imports.push_back({*prefix + ascii(each.file), each.function});
  return image.prepend_imports(imports);
}

// Queues a LoadLibraryW APC for each library, which runs after the imports are loaded and before the entry point. This
// works because kernel32.dll has the same address in all processes of an architecture.
Obstacle load_by_apc(HANDLE process, HANDLE thread, const std::wstring& folder, const std::vector<Library>& libraries) {
  const auto load_library = find_export<PAPCFUNC>(L"kernel32.dll", "LoadLibraryW");
  for (const Library& each : libraries) {
    const std::wstring path = folder + each.file;
    const std::size_t cb = (path.size() + 1) * sizeof(wchar_t);
    void* const copy = VirtualAllocEx(process, nullptr, cb, MEM_RESERVE | MEM_COMMIT, PAGE_READWRITE);
    if (!copy || !WriteProcessMemory(process, copy, path.c_str(), cb, nullptr) ||
        !QueueUserAPC(load_library, thread, reinterpret_cast<ULONG_PTR>(copy)))
      return failed(L"its memory cannot be written");
  }
  return {};
}

Handle inheritable(HANDLE handle) {
  HANDLE copy = nullptr;
  DuplicateHandle(GetCurrentProcess(), handle, GetCurrentProcess(), &copy, 0, TRUE, DUPLICATE_SAME_ACCESS);
  return Handle(copy);
}

// Preloads a process of the other architecture through cluspreload.exe, which refuses that process itself if it fails.
Obstacle load_by_helper(HANDLE process, HANDLE thread, const std::wstring& folder) {
  const std::wstring other = folder_of_other_architecture(folder), architecture = kOtherArchitecture;
  if (other.empty())
    return L"it is an " + architecture + L" program; copy the " + architecture + L" binaries to " + folder +
           architecture;
  Handle handles[] = {inheritable(process), inheritable(thread)};
  std::wstring line = kHelper;
  for (const Handle& each : handles) line += L' ' + std::to_wstring(HandleToULong(each.get()));
  STARTUPINFOW how{};
  how.cb = sizeof how;
  PROCESS_INFORMATION started{};
  if (!CreateProcessW((other + kHelper).c_str(), line.data(), nullptr, nullptr, TRUE, DETACHED_PROCESS, nullptr,
                      nullptr, &how, &started))
    return failed(L"cluspreload.exe cannot be started");
  for (Handle& each : handles) each.reset();  // close now, or children of other threads would inherit the handles
  const Handle helper(started.hProcess), helper_thread(started.hThread);
  WaitForSingleObject(helper.get(), INFINITE);
  DWORD status = 1;
  GetExitCodeProcess(helper.get(), &status);
  return status == 0 ? Obstacle() : other + kHelper + L" failed with exit status " + std::to_wstring(status);
}

// Makes a suspended process load our DLLs, and returns the reason if it cannot. Checks the known causes of a failed
// load first, because a process whose import cannot be loaded does not start at all.
Obstacle load_libraries(HANDLE process, HANDLE thread, const std::wstring& folder) {
  if (!has_own_architecture(process)) return load_by_helper(process, thread, folder);
  const auto image = Image::of(process);
  if (!image) return failed(L"its memory cannot be read");
  if (runs_as_arm(process, *image)) return L"there is no build for ARM programs";
  if (loads_only_signed_dlls(process)) return L"it loads only DLLs that Microsoft has signed";
  if (is_remote(folder) && loads_only_local_dlls(process)) return L"it loads no DLLs from a network share";
  for (const wchar_t* file : {kClusapi.file, kResutils.file, kHooks.file, kMi.file, kWmiEngine}) {
    if (!is_file(folder + file)) return folder + file + L" is missing; copy it from the package";
    if (!may_load(process, folder + file)) return L"its account cannot read " + folder + file;
  }
  const std::vector<Library> libraries{kClusapi, kResutils, kHooks, kMi};
  return load_by_import(*image, folder, libraries) ? Obstacle() : load_by_apc(process, thread, folder, libraries);
}

}  // namespace

bool has_own_architecture(HANDLE process) { return is_wow64(process) == is_wow64(GetCurrentProcess()); }

void preload(HANDLE process, HANDLE thread, const std::wstring& folder) {
  if (!process) return;  // Wine returns no handle when it starts a Linux program
  if (same_path(file_name(program_of(process)), kHelper)) return;
  if (const Obstacle obstacle = load_libraries(process, thread, folder); !obstacle.empty())
    refuse_to_start(process, obstacle);
}

void refuse_to_start(HANDLE process, const std::wstring& obstacle) {
  constexpr UINT kCannotExecute = 126;
  report(program_of(process) + L" was not started, because it would use the cluster libraries of Windows: " + obstacle +
         L". To start it anyway, pass --no-preload, or set CLUSAPI_PRELOAD=0 for a fixture.");
  TerminateProcess(process, kCannotExecute);
}

void stop_inherited_preloading() {
  if (const auto stop = find_export<void (*)()>(kHooks.file, kHooks.function)) stop();
}

}  // namespace clus::preload
