#pragma once
// Replaces a function that clusapi.dll imports. Wine has one account, stores no ACLs and opens deleted files, so these
// tests supply the documented answers of Windows themselves.
#include <windows.h>

#include <functional>
#include <string_view>
#include <utility>

namespace clus::test {

// Returns the entry of the library's import address table, or null.
inline void** find_import(std::string_view name) {
  char* const base = reinterpret_cast<char*>(GetModuleHandleW(L"clusapi.dll"));
  const auto* headers = reinterpret_cast<IMAGE_NT_HEADERS*>(base + reinterpret_cast<IMAGE_DOS_HEADER*>(base)->e_lfanew);
  const DWORD imports = headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
  for (auto* dll = reinterpret_cast<IMAGE_IMPORT_DESCRIPTOR*>(base + imports); dll->Name != 0; ++dll) {
    auto** slot = reinterpret_cast<void**>(base + dll->FirstThunk);
    for (auto* entry = reinterpret_cast<ULONG_PTR*>(base + dll->OriginalFirstThunk); *entry != 0; ++entry, ++slot) {
      if (!IMAGE_SNAP_BY_ORDINAL(*entry) && name == base + *entry + offsetof(IMAGE_IMPORT_BY_NAME, Name)) return slot;
    }
  }
  return nullptr;
}

template <class Tag, class Function>
class ImportHook;

template <class Tag, class Result, class... Arguments>
class ImportHook<Tag, Result(WINAPI*)(Arguments...)> {
 public:
  ImportHook(std::string_view name, std::function<Result(Arguments...)> replacement) : slot_(find_import(name)) {
    replacement_ = std::move(replacement);
    original_ = exchange(reinterpret_cast<void*>(&call));
  }
  ImportHook(const ImportHook&) = delete;
  ImportHook& operator=(const ImportHook&) = delete;
  ~ImportHook() { exchange(original_); }

 private:
  static Result WINAPI call(Arguments... arguments) { return replacement_(arguments...); }

  void* exchange(void* function) const {
    if (slot_ == nullptr) return nullptr;
    DWORD protection = 0;
    VirtualProtect(slot_, sizeof *slot_, PAGE_READWRITE, &protection);
    void* const before = std::exchange(*slot_, function);
    VirtualProtect(slot_, sizeof *slot_, protection, &protection);
    return before;
  }

  static inline std::function<Result(Arguments...)> replacement_;
  void** const slot_;
  void* original_ = nullptr;
};

}  // namespace clus::test

// Declares a variable or member that redirects the library's calls of `function` for its lifetime.
#define CLUS_HOOK(function, ...) \
  struct function##Tag {};       \
  const ImportHook<function##Tag, decltype(&function)> hook_##function { #function, __VA_ARGS__ }
