// The DLL has a C++ runtime of its own, which would keep some memory each time that it is unloaded.
#include <windows.h>

#include <version>

#if defined(__GLIBCXX__)
namespace __gnu_cxx {
void __freeres();  // of libstdc++, declared nowhere: frees what it holds ready for throwing when memory is short
}

BOOL WINAPI DllMain(HINSTANCE, DWORD reason, LPVOID process_ends) {
  if (reason == DLL_PROCESS_DETACH && !process_ends) __gnu_cxx::__freeres();
  return TRUE;
}
#endif
