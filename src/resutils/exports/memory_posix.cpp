// LocalAlloc and LocalFree for Linux, for the memory that resutils and its callers pass to each other.
#include <algorithm>
#include <cstdlib>

#include "resapi.h"

HLOCAL WINAPI LocalAlloc(UINT uFlags, SIZE_T uBytes) {
  const bool is_known = (uFlags & ~UINT{LMEM_ZEROINIT}) == LMEM_FIXED;
  void* const memory = is_known ? std::calloc(std::max<SIZE_T>(uBytes, 1), 1) : nullptr;
  if (!memory) SetLastError(is_known ? ERROR_NOT_ENOUGH_MEMORY : ERROR_INVALID_PARAMETER);
  return memory;
}

HLOCAL WINAPI LocalFree(HLOCAL hMem) {
  std::free(hMem);
  return nullptr;
}
