#pragma once
// Replaces a function that clusapi.dll imports. Wine has one account, stores no ACLs and opens deleted files, so these
// tests supply the documented answers of Windows themselves.
#include <windows.h>

#include <functional>
#include <string_view>
#include <utility>

namespace clus::test {

// Returns the entry of the library's import address table, or null.
void** find_import(std::string_view name);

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
