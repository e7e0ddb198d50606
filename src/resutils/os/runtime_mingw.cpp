// A MinGW build of the DLL has its own C++ runtime, which would leak memory on each unload without this DllMain.
#include <windows.h>

#include <version>

#if defined(__GLIBCXX__)
namespace __gnu_cxx {
void __freeres();  // in libstdc++, but in no header; frees the emergency pool for exceptions
}

BOOL WINAPI DllMain(HINSTANCE, DWORD reason, LPVOID process_ends) {
  if (reason == DLL_PROCESS_DETACH && !process_ends) __gnu_cxx::__freeres();
  return TRUE;
}
#endif
