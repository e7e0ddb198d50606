#include "client/calls.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "base/text.hpp"
#include "property_list/property_list.hpp"

#if !defined(_WIN32)
#include <dlfcn.h>
#endif

namespace clus::client {
namespace {

std::string lossy_utf8(std::u16string text) {
  if (auto exact = to_utf8(text)) return *std::move(exact);
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (to_utf8(text.substr(i, 1))) continue;
    if (to_utf8(text.substr(i, 2)))
      ++i;
    else
      text[i] = u'\uFFFD';
  }
  return to_utf8(text).value();
}

}  // namespace

void (*find_function(const char* name, bool is_required))() {
#if defined(_WIN32)
  const auto found = reinterpret_cast<void (*)()>(GetProcAddress(GetModuleHandleW(L"clusapi.dll"), name));
#else
  const auto found = reinterpret_cast<void (*)()>(dlsym(RTLD_DEFAULT, name));
#endif
  if (!found && is_required) raise({ERROR_NOT_SUPPORTED, "The cluster library lacks " + std::string(name) + '.'});
  return found;
}

WideText wide(std::string_view utf8) {
  const std::u16string text = to_utf16(utf8);
  return {text.begin(), text.end()};
}

WideText wide_name(std::string_view utf8) {
  if (contains(utf8, '\0'))
    raise(
        {ERROR_INVALID_NAME, '\'' + printable(utf8.substr(0, 80)) + "' has a null character.", Error::Kind::Argument});
  return wide(utf8);
}

std::string narrow(const WCHAR* text) {
  return text == nullptr ? "" : lossy_utf8({text, text + WideText::traits_type::length(text)});
}

std::string decode_text(std::string_view bytes) { return lossy_utf8(property_list::text_in(bytes)); }

Texts decode_texts(std::string_view bytes) {
  Texts texts;
  for (std::u16string& each : property_list::texts_in(bytes)) texts.push_back(lossy_utf8(std::move(each)));
  return texts;
}

Error error_of_call(DWORD code) {
  static const auto get_cause = CLUS_FIND_FUNCTION(ClusapiGetErrorCause);
  Error error{code};
  if (get_cause) read_text(error.cause, get_cause);
  return error;
}

void check(DWORD code) {
  if (code != ERROR_SUCCESS) raise(error_of_call(code));
}

bool check_started(DWORD code) {
  if (code != ERROR_IO_PENDING) check(code);
  return code == ERROR_IO_PENDING;
}

std::pair<std::string, std::string> read_two_texts(const std::function<DWORD(WCHAR*, DWORD*, WCHAR*, DWORD*)>& read) {
  for (DWORD capacity = 128;;) {
    WideText first(capacity, 0), second(capacity, 0);
    DWORD cch_first = capacity, cch_second = capacity;
    const DWORD code = read(first.data(), &cch_first, second.data(), &cch_second);
    if (code == ERROR_SUCCESS) return {narrow(first.c_str()), narrow(second.c_str())};
    if (code != ERROR_MORE_DATA || capacity > 1 << 24) raise(error_of_call(code));
    capacity += std::max(cch_first, cch_second) + 1;
  }
}

DWORD read_text(std::string& text, const TextReader& read) {
  // Grow the buffer until the text fits. One retry may not be enough, because the text can change between calls.
  for (WideText buffer(128, 0);;) {
    auto cch = static_cast<DWORD>(buffer.size());
    const DWORD code = read(buffer.data(), &cch);
    if (code == ERROR_SUCCESS) text = narrow(buffer.c_str());
    if (code != ERROR_MORE_DATA || buffer.size() > 1 << 24) return code;
    buffer.assign(buffer.size() + cch + 1, 0);
  }
}

std::string read_text(const TextReader& read) {
  std::string text;
  check(read_text(text, read));
  return text;
}

Texts read_names(const std::function<DWORD(DWORD, WCHAR*, DWORD*)>& read) {
  for (Texts names;;) {
    std::string name;
    const DWORD code =
        read_text(name, [&](WCHAR* text, DWORD* cch) { return read(static_cast<DWORD>(names.size()), text, cch); });
    if (code == ERROR_NO_MORE_ITEMS) return names;
    check(code);
    names.push_back(std::move(name));
  }
}

void read_items(const std::function<DWORD(DWORD, void*, DWORD*)>& read, const std::function<void(const void*)>& take) {
  std::vector<std::byte> item(4096);
  for (DWORD index = 0;;) {
    item[0] = std::byte{1};  // each enumeration item begins with its structure version, 1
    auto cb = static_cast<DWORD>(item.size());
    const DWORD code = read(index, item.data(), &cb);
    if (code == ERROR_NO_MORE_ITEMS) return;
    if (code == ERROR_MORE_DATA && cb > item.size()) {
      item.resize(cb);
      continue;
    }
    check(code);
    take(item.data());
    ++index;
  }
}

RegistryKey open_key(const RegistryKey& parent, const std::string& path) {
  HKEY key = nullptr;
  const auto code = static_cast<DWORD>(ClusterRegOpenKey(parent.get(), wide(path).c_str(), KEY_READ, &key));
  if (code == ERROR_FILE_NOT_FOUND) return nullptr;
  check(code);
  return {key, ClusterRegCloseKey};
}

std::string registry_value(const RegistryKey& key, const char* name, DWORD wanted) {
  for (std::string data(512, '\0'); key;) {
    DWORD type = 0, cb = static_cast<DWORD>(data.size());
    const auto code = static_cast<DWORD>(
        ClusterRegQueryValue(key.get(), wide(name).c_str(), &type, reinterpret_cast<BYTE*>(data.data()), &cb));
    if (code == ERROR_FILE_NOT_FOUND) break;
    if (code == ERROR_SUCCESS) return data.substr(0, type == wanted ? cb : 0);
    if (code != ERROR_MORE_DATA || cb <= data.size()) raise(error_of_call(code));
    data.resize(cb);
  }
  return {};
}

}  // namespace clus::client
