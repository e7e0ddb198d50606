/* Stands in for mscoree.dll, which Windows runs in place of the entry point of a .NET Framework program. It resolves a
 * DllImport that is restricted to System32. */
#include <stdio.h>
#include <windows.h>

__declspec(dllexport) void _CorExeMain(void) {
  const HMODULE library = LoadLibraryExW(L"clusapi.dll", NULL, LOAD_LIBRARY_SEARCH_SYSTEM32);
  puts(GetProcAddress(library, "ClusapiGetErrorCause") ? "managed ours" : "managed system");
  fflush(stdout);
  ExitProcess(0);
}
