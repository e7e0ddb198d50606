#include "api/trace/caller_place.hpp"

#if defined(_WIN32)
#include <windows.h>
#else
#include <execinfo.h>
#include <link.h>
#endif

#include <array>
#include <filesystem>

#include "base/text.hpp"

namespace clus::api::trace {
namespace {

using StackFrames = std::array<void*, 62>;

struct CodeModule {
  std::uintptr_t base = 0;
  std::string file{};  // the module's path; empty if no module contains the address
};

#if defined(_WIN32)

void capture_stack(StackFrames& frames) {
  RtlCaptureStackBackTrace(0, static_cast<DWORD>(frames.size()), frames.data(), nullptr);
}

CodeModule module_at(const void* address) {
  constexpr DWORD kFlags = GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_UNCHANGED_REFCOUNT;
  HMODULE found = nullptr;
  if (!GetModuleHandleExW(kFlags, static_cast<LPCWSTR>(address), &found)) return {};
  wchar_t path[1'024];
  const DWORD length = GetModuleFileNameW(found, path, static_cast<DWORD>(std::size(path)));
  return {reinterpret_cast<std::uintptr_t>(found),
          to_utf8({reinterpret_cast<const char16_t*>(path), length}).value_or("")};
}

#else

void capture_stack(StackFrames& frames) { backtrace(frames.data(), static_cast<int>(frames.size())); }

// Finds the module that contains `address`. Avoids dladdr(), which would also search the symbols.
CodeModule module_at(const void* address) {
  struct Search {
    std::uintptr_t address, base;
    const char* name;
  } search{reinterpret_cast<std::uintptr_t>(address), 0, nullptr};
  const auto visit = [](dl_phdr_info* info, std::size_t, void* data) {
    Search& wanted = *static_cast<Search*>(data);
    for (const auto* part = info->dlpi_phdr; part != info->dlpi_phdr + info->dlpi_phnum; ++part)
      if (part->p_type == PT_LOAD && wanted.address - info->dlpi_addr - part->p_vaddr < part->p_memsz)
        wanted = {wanted.address, info->dlpi_addr, info->dlpi_name};
    return wanted.name != nullptr ? 1 : 0;
  };
  if (dl_iterate_phdr(visit, &search) == 0) return {};
  std::error_code unknown;
  return {search.base,
          *search.name != 0 ? search.name : std::filesystem::read_symlink("/proc/self/exe", unknown).string()};
}

#endif

bool is_one_of_modules(const CodeModule& code, std::initializer_list<std::string_view> beginnings) {
  const std::string name = fold_case(code.file.substr(code.file.find_last_of("/\\") + 1));
  return std::any_of(beginnings.begin(), beginnings.end(), [&](auto each) { return name.starts_with(each); });
}

}  // namespace

Json native_caller() {
  static constexpr char kInThisLibrary = 1;
  StackFrames frames{};
  capture_stack(frames);
  const std::uintptr_t own = module_at(&kInThisLibrary).base;
  bool has_entered = false;  // set at this library's first frame; earlier frames, which a sanitizer adds, are skipped
  for (const void* const frame : frames) {
    const CodeModule code = frame != nullptr ? module_at(frame) : CodeModule{};
    has_entered = has_entered || code.base == own;
    if (!has_entered || code.base == own ||
        is_one_of_modules(code,
                          {"LIBRESUTILS.", "RESUTILS.", "LIBCLUSAPI-", "CLUSAPI-", "OLE32.", "OLEAUT32.", "COMBASE."}))
      continue;
    if (code.file.empty() || is_one_of_modules(code, {"LIBFFI", "_CTYPES", "VBSCRIPT.", "JSCRIPT."})) break;
    // Subtract 1, because a return address may already belong to the next source line.
    return {{"module", code.file}, {"offset", reinterpret_cast<std::uintptr_t>(frame) - code.base - 1}};
  }
  return nullptr;
}

}  // namespace clus::api::trace
