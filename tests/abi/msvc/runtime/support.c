// Replaces the static libraries of Visual C++, which the Windows SDK does not contain.
#include <windows.h>

int _fltused;
const void* type_info_vtable __asm__("??_7type_info@@6B@");
extern char __ImageBase[];

BOOL WINAPI _DllMainCRTStartup(HINSTANCE module, DWORD reason, LPVOID reserved) {
  (void)module, (void)reason, (void)reserved;
  return TRUE;
}

FARPROC WINAPI __delayLoadHelper2(const IMAGE_DELAYLOAD_DESCRIPTOR* dll, FARPROC* slot) {
  const ULONG_PTR* names = (void*)(__ImageBase + dll->ImportNameTableRVA);
  const FARPROC* slots = (void*)(__ImageBase + dll->ImportAddressTableRVA);
  const IMAGE_IMPORT_BY_NAME* import = (void*)(__ImageBase + names[slot - slots]);
  return *slot = GetProcAddress(LoadLibraryA(__ImageBase + dll->DllNameRVA), import->Name);
}
