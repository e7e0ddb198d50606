#pragma once
// The C API with UTF-8, exceptions and handles that close themselves. clusctl, the tasks and WMI all call it through here.
//
// It also works with Microsoft's DLL, so it imports only the functions that Windows Server 2012 has, and looks up all
// others. It keeps no state, and any thread may call it. Failures are raised: see error.hpp.
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/error.hpp"
#include "clusapi.h"

// The first is null if the library lacks the function, and the second fails then.
#define CLUS_FIND_FUNCTION(name) reinterpret_cast<decltype(&(name))>(::clus::client::find_function(#name, false))
#define CLUS_NEWER_FUNCTION(name) reinterpret_cast<decltype(&(name))>(::clus::client::find_function(#name, true))

namespace clus::client {

using Texts = std::vector<std::string>;
using WideText = std::basic_string<WCHAR>;

void (*find_function(const char* name, bool is_required))();

// A surrogate without its pair becomes U+FFFD.
WideText wide(std::string_view utf8);
WideText wide_name(std::string_view utf8);  // fails if a null character would cut it short
std::string narrow(const WCHAR* text);      // null is empty
std::string decode_text(std::string_view bytes);
Texts decode_texts(std::string_view bytes);

// Call it right after the function that has failed: it adds the library's cause.
Error error_of_call(DWORD code);
void check(DWORD code);
bool check_started(DWORD code);  // returns whether the operation is pending

// Takes a handle that a function has just returned, with the function that closes it.
template <class Raw, class Close>
std::unique_ptr<Raw, Close> owned(Raw* handle, Close close) {
  if (handle == nullptr) raise(error_of_call(GetLastError()));
  return {handle, close};
}

// These call a function again with a larger buffer while it returns ERROR_MORE_DATA, and a list until it ends.
using TextReader = std::function<DWORD(WCHAR*, DWORD*)>;
DWORD read_text(std::string& text, const TextReader& read);  // returns its failure
std::string read_text(const TextReader& read);
std::pair<std::string, std::string> read_two_texts(const std::function<DWORD(WCHAR*, DWORD*, WCHAR*, DWORD*)>& read);
Texts read_names(const std::function<DWORD(DWORD, WCHAR*, DWORD*)>& read);
void read_items(const std::function<DWORD(DWORD, void*, DWORD*)>& read, const std::function<void(const void*)>& take);

// Returns the names of an enumeration that a function has just opened, and closes it.
template <class List, class Next, class Close>
Texts take_names(List opened, Next next, Close close) {
  const auto list = owned(opened, close);
  DWORD type = 0;
  return read_names([&](DWORD index, WCHAR* name, DWORD* cch) { return next(list.get(), index, &type, name, cch); });
}

using RegistryKey = std::shared_ptr<std::remove_pointer_t<HKEY>>;

// Returns null for a key that is missing.
RegistryKey open_key(const RegistryKey& parent, const std::string& path);
// Returns no bytes if the key is null, or the value is missing or of another type.
std::string registry_value(const RegistryKey& key, const char* name, DWORD wanted);

}  // namespace clus::client
