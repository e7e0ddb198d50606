// The functions of resutils that parse lists: any bytes are refused, or fill a block that gives the same list again.
#include <vector>

#include "input.hpp"
#include "resapi.h"

using clus::fuzz::require;

namespace {

struct Block {
  LPWSTR text = nullptr;
  DWORD number = 0;
  LPWSTR texts = nullptr;
  DWORD cb_texts = 0;
  BYTE* bytes = nullptr;
  DWORD cb_bytes = 0;
  LONGLONG big = 0;

  BYTE* get() { return reinterpret_cast<BYTE*>(this); }
};

WCHAR names[][2] = {u"S", u"D", u"M", u"B", u"Q"};
RESUTIL_PROPERTY_ITEM table[] = {{names[0], nullptr, CLUSPROP_FORMAT_EXPAND_SZ, {0}, 0, 0, 0, offsetof(Block, text)},
                                 {names[1], nullptr, CLUSPROP_FORMAT_DWORD, {0}, 0, 1000, 0, offsetof(Block, number)},
                                 {names[2], nullptr, CLUSPROP_FORMAT_MULTI_SZ, {0}, 0, 0, 0, offsetof(Block, texts)},
                                 {names[3], nullptr, CLUSPROP_FORMAT_BINARY, {0}, 0, 0, 0, offsetof(Block, bytes)},
                                 {names[4], nullptr, CLUSPROP_FORMAT_LARGE_INTEGER, {0}, 0, 0, 0, offsetof(Block, big)},
                                 {}};

template <class T>
void drop(T*& copy) {
  LocalFree(std::exchange(copy, nullptr));
}

void find_all(BYTE* list, DWORD cb, LPCWSTR name) {
  Block found;
  LONG with_sign = 0;
  ULONGLONG big = 0;
  FILETIME time = {};
  for (const auto find : {ResUtilFindSzProperty, ResUtilFindExpandSzProperty, ResUtilFindExpandedSzProperty}) {
    require((find(list, cb, name, &found.text) == 0) == (found.text != nullptr), "a text that is found is given");
    require(!found.text || std::u16string_view(found.text).size() != SIZE_MAX, "it ends");
    drop(found.text);
  }
  for (const DWORD code :
       {ResUtilFindMultiSzProperty(list, cb, name, &found.texts, &found.cb_texts),
        ResUtilFindBinaryProperty(list, cb, name, &found.bytes, &found.cb_bytes),
        ResUtilFindDwordProperty(list, cb, name, &found.number), ResUtilFindLongProperty(list, cb, name, &with_sign),
        ResUtilFindULargeIntegerProperty(list, cb, name, &big), ResUtilFindFileTimeProperty(list, cb, name, &time)})
    require(code == 0 || code == ERROR_FILE_NOT_FOUND || code == ERROR_INVALID_DATA, "a search has three outcomes");
  ResUtilFreeParameterBlock(found.get(), nullptr, table);
}

// Tries each kind of step at each place.
void step_through(BYTE* list, DWORD size) {
  Block found;
  LONG with_sign = 0;
  FILETIME time = {};
  for (DWORD offset = 0; offset < size && offset < 256; offset += 4) {
    BYTE* at = list;
    DWORD left = size;
    void* const value = list + offset;
    ResUtilGetSzProperty(&found.text, static_cast<PCLUSPROP_SZ>(value), nullptr, &at, &left);
    ResUtilGetMultiSzProperty(&found.texts, &found.cb_texts, static_cast<PCLUSPROP_SZ>(value), nullptr, 0, &at, &left);
    ResUtilGetBinaryProperty(&found.bytes, &found.cb_bytes, static_cast<PCLUSPROP_BINARY>(value), nullptr, 0, &at,
                             &left);
    ResUtilGetDwordProperty(&found.number, static_cast<PCLUSPROP_DWORD>(value), 0, 0, 0, &at, &left);
    ResUtilGetLongProperty(&with_sign, static_cast<PCLUSPROP_LONG>(value), 0, -9, 9, &at, &left);
    ResUtilGetFileTimeProperty(&time, static_cast<PCLUSPROP_FILETIME>(value), {}, {}, {}, &at, &left);
    require(left <= size && at + left == list + size, "a step stays in the list");
    ResUtilFreeParameterBlock(found.get(), nullptr, table);
  }
}

// Returns the list of the block that a list has filled; none, if it was refused.
std::vector<BYTE> through_block(BYTE* list, DWORD cb) {
  Block block;
  if (ResUtilVerifyPropertyTable(table, nullptr, TRUE, list, cb, block.get()) != 0) {
    require(!block.text && !block.texts && !block.bytes && block.number == 0, "a refused list changes nothing");
    return {};
  }
  std::vector<BYTE> made(cb + 256);
  DWORD capacity = cb + 256, size = 0, required = 0;
  require(ResUtilPropertyListFromParameterBlock(table, made.data(), &capacity, block.get(), &size, &required) == 0,
          "a block has a list");
  ResUtilFreeParameterBlock(block.get(), nullptr, table);
  made.resize(size);
  return made;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  std::vector<BYTE> list(data, data + size);
  const auto cb = static_cast<DWORD>(size);
  for (const auto& name : names) find_all(list.data(), cb, name);
  step_through(list.data(), cb);
  ResUtilVerifyPrivatePropertyList(list.data(), cb);
  std::vector<BYTE> made = through_block(list.data(), cb);
  require(made.empty() || through_block(made.data(), static_cast<DWORD>(made.size())) == made, "it means the same");
  return 0;
}
