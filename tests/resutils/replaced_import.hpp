#pragma once
// Lets resutils.dll call a function of the test in place of one of Windows, for what Wine lacks or what takes long.
#if defined(_WIN32)
#include <windows.h>

#include <stdexcept>
#include <string>
#include <utility>

namespace clus::test {

class ReplacedImport {
 public:
  template <class Function>
  ReplacedImport(const std::string& name, Function* replacement)
      : slot_(slot_of(name)), original_(exchange(reinterpret_cast<ULONG_PTR>(replacement))) {}
  ~ReplacedImport() { exchange(original_); }
  ReplacedImport(const ReplacedImport&) = delete;
  ReplacedImport& operator=(const ReplacedImport&) = delete;

 private:
  template <class T>
  static T* at(ULONG_PTR offset) {
    return reinterpret_cast<T*>(reinterpret_cast<BYTE*>(GetModuleHandleW(L"resutils.dll")) + offset);
  }

  static ULONG_PTR* slot_of(const std::string& name) {
    const auto& header = at<IMAGE_NT_HEADERS>(at<IMAGE_DOS_HEADER>(0)->e_lfanew)->OptionalHeader;
    const DWORD imports = header.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
    for (const auto* library = at<IMAGE_IMPORT_DESCRIPTOR>(imports); library->Name != 0; ++library) {
      ULONG_PTR* slot = at<ULONG_PTR>(library->FirstThunk);
      for (const auto* entry = at<ULONG_PTR>(library->OriginalFirstThunk); *entry != 0; ++entry, ++slot)
        if (!IMAGE_SNAP_BY_ORDINAL(*entry) && name == at<char>(*entry + offsetof(IMAGE_IMPORT_BY_NAME, Name)))
          return slot;
    }
    throw std::runtime_error("resutils.dll does not import " + name);
  }

  ULONG_PTR exchange(ULONG_PTR function) const {
    DWORD protection = 0;
    VirtualProtect(slot_, sizeof *slot_, PAGE_READWRITE, &protection);
    const ULONG_PTR before = std::exchange(*slot_, function);
    VirtualProtect(slot_, sizeof *slot_, protection, &protection);
    return before;
  }

  ULONG_PTR* const slot_;
  const ULONG_PTR original_;
};

}  // namespace clus::test
#endif
