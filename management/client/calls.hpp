#pragma once
// A C++ wrapper of the cluster API, with UTF-8 strings, exceptions and RAII handles. clusctl, the tasks and WMI use it.
//
// The wrapper also works with Microsoft's DLL, so it imports only the functions that Windows Server 2012 has, and looks
// up all others at run time. Stateless and thread-safe. Failures throw: see error.hpp.
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/error.hpp"
#include "clusapi.h"

// Look up an API function at run time. If the library lacks it, CLUS_FIND_FUNCTION returns null, and
// CLUS_NEWER_FUNCTION throws.
#define CLUS_FIND_FUNCTION(name) reinterpret_cast<decltype(&(name))>(::clus::client::find_function(#name, false))
#define CLUS_NEWER_FUNCTION(name) reinterpret_cast<decltype(&(name))>(::clus::client::find_function(#name, true))

namespace clus::client {

using Texts = std::vector<std::string>;
using WideText = std::basic_string<WCHAR>;

void (*find_function(const char* name, bool is_required))();

// Convert between UTF-8 and UTF-16. Invalid input, such as an unpaired surrogate, becomes U+FFFD.
WideText wide(std::string_view utf8);
WideText wide_name(std::string_view utf8);  // throws if the name contains a null character
std::string narrow(const WCHAR* text);      // returns "" for a null pointer
std::string decode_text(std::string_view bytes);
Texts decode_texts(std::string_view bytes);

// Builds an Error from `code` and clusapi's explanation of this thread's last failure. Call it directly after the API
// call that failed.
Error error_of_call(DWORD code);
void check(DWORD code);
bool check_started(DWORD code);  // throws on failure; returns whether `code` is ERROR_IO_PENDING

// Takes ownership of a handle that an API function has just returned. Throws the last error if the handle is null.
template <class Raw, class Close>
std::unique_ptr<Raw, Close> owned(Raw* handle, Close close) {
  if (handle == nullptr) raise(error_of_call(GetLastError()));
  return {handle, close};
}

// The read_*() functions repeat an API call with a larger buffer while it returns ERROR_MORE_DATA. read_names() and
// read_items() also advance an index until ERROR_NO_MORE_ITEMS.
using TextReader = std::function<DWORD(WCHAR*, DWORD*)>;
DWORD read_text(std::string& text, const TextReader& read);  // returns the Win32 error instead of throwing
std::string read_text(const TextReader& read);
std::pair<std::string, std::string> read_two_texts(const std::function<DWORD(WCHAR*, DWORD*, WCHAR*, DWORD*)>& read);
Texts read_names(const std::function<DWORD(DWORD, WCHAR*, DWORD*)>& read);
void read_items(const std::function<DWORD(DWORD, void*, DWORD*)>& read, const std::function<void(const void*)>& take);

// Returns all names of the enumeration handle `opened`, and closes that handle.
template <class List, class Next, class Close>
Texts take_names(List opened, Next next, Close close) {
  const auto list = owned(opened, close);
  DWORD type = 0;
  return read_names([&](DWORD index, WCHAR* name, DWORD* cch) { return next(list.get(), index, &type, name, cch); });
}

using RegistryKey = std::shared_ptr<std::remove_pointer_t<HKEY>>;

// Opens a subkey in the cluster registry for reading. Returns null if the subkey does not exist.
RegistryKey open_key(const RegistryKey& parent, const std::string& path);
// Returns a registry value's data, or "" if `key` is null, the value is missing, or its type is not `wanted`.
std::string registry_value(const RegistryKey& key, const char* name, DWORD wanted);

}  // namespace clus::client
