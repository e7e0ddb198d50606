#include "import_hook.hpp"

namespace clus::test {

void** find_import(std::string_view name) {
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

}  // namespace clus::test
