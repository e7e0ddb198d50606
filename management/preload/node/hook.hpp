#pragma once
// Helpers for the hooks that simulate a node. A template on `Char` serves the ANSI and the Unicode form of a function.
//
// A hook runs on any thread of the program, possibly under the loader lock or during process exit, so its static data
// has no destructor. A hook does its work inside error_of() or succeeds(): no exception may reach the program, and a
// successful call must not change the last error.
#include <windows.h>

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <new>
#include <set>
#include <string>
#include <type_traits>

#include "preload/node/computer.hpp"
#include "preload/slim_lock.hpp"

namespace clus::preload {

// The address of the Windows function that `Hook` replaces. table.cpp sets the address before installing the hook.
template <auto Hook>
inline std::atomic<void*> original_address{nullptr};

template <auto Hook, class... Arguments>
auto call_original(Arguments... arguments) {
  return reinterpret_cast<decltype(Hook)>(original_address<Hook>.load())(arguments...);
}

// A pointer-sized parameter type, for generic hooks that only forward their arguments.
template <std::size_t>
struct AnyParameter {
  using Type = void*;
};

template <class Char, class Ansi, class Unicode>
using ByChar = std::conditional_t<std::is_same_v<Char, char>, Ansi, Unicode>;

inline std::wstring decode(const wchar_t* text) { return text ? text : L""; }

inline std::wstring decode(const char* text, UINT code_page = CP_ACP) {
  const int cb = lstrlenA(text);
  std::wstring wide(cb, L'\0');
  wide.resize(MultiByteToWideChar(code_page, 0, text, cb, wide.data(), cb));
  return wide;
}

template <class Char>
std::basic_string<Char> encode(const std::wstring& text, [[maybe_unused]] UINT code_page = CP_ACP) {
  if constexpr (std::is_same_v<Char, wchar_t>) {
    return text;
  } else {
    std::string bytes(4 * text.size(), '\0');
    bytes.resize(WideCharToMultiByte(code_page, 0, text.data(), static_cast<int>(text.size()), bytes.data(),
                                     static_cast<int>(bytes.size()), nullptr, nullptr));
    return bytes;
  }
}

// Runs `work`, and returns ERROR_SUCCESS or the Win32 code of the exception that it throws. Preserves the last error.
template <class Work>
DWORD error_of(const Work& work) {
  const DWORD last_error = GetLastError();
  DWORD code = ERROR_SUCCESS;
  try {
    work();
  } catch (const Refusal& refusal) {
    code = refusal.code;
  } catch (const std::bad_alloc&) {
    code = ERROR_NOT_ENOUGH_MEMORY;
  } catch (const std::exception&) {  // for example, an unexpected reply from another version of clusapi.dll
    code = ERROR_INTERNAL_ERROR;
  }
  SetLastError(last_error);
  return code;
}

// Runs `work`. If it throws, sets the last error and returns FALSE, as a Win32 function would.
template <class Work>
BOOL succeeds(const Work& work) {
  const DWORD code = error_of(work);
  if (code != ERROR_SUCCESS) SetLastError(code);
  return code == ERROR_SUCCESS;
}

// Returns a copy of `text` that is never freed; equal texts share one copy. Hooks put such strings into structures that
// Windows allocated and will free as a single block.
template <class Char>
Char* lasting(const std::basic_string<Char>& text) {
  static SlimLock lock;
  static auto* const texts = new std::set<std::basic_string<Char>>;
  const std::lock_guard guard(lock);
  return const_cast<Char*>(texts->insert(text).first->c_str());
}

// Maps Windows handles to the simulated objects that they represent. Thread-safe.
template <class Object>
class HandleMap {
 public:
  // Returns the process-wide map, which has no destructor because hooks still run during process exit.
  static HandleMap& instance() {
    static HandleMap map;
    return map;
  }

  void add(void* handle, std::shared_ptr<Object> object) {
    const std::lock_guard guard(lock_);
    if (!objects_) objects_ = new std::map<void*, std::shared_ptr<Object>>;
    (*objects_)[handle].swap(object);
    count_ = objects_->size();
  }

  std::shared_ptr<Object> find(void* handle) {
    if (count_ == 0) return nullptr;
    const std::lock_guard guard(lock_);
    const auto found = objects_->find(handle);
    return found == objects_->end() ? nullptr : found->second;
  }

  void remove(void* handle) {
    // Hold a reference, so that the object is destroyed only after unlocking: its destructor closes other handles.
    const auto object = find(handle);
    if (!object) return;
    const std::lock_guard guard(lock_);
    objects_->erase(handle);
    count_ = objects_->size();
  }

 private:
  SlimLock lock_;
  std::atomic<std::size_t> count_{0};
  std::map<void*, std::shared_ptr<Object>>* objects_ = nullptr;
};

}  // namespace clus::preload
