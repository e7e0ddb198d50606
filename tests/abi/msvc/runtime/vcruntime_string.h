// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#include "vcruntime.h"

#if defined(_MSC_VER) && !defined(CLUS_TEST_VCRUNTIME_STRING_H)
#define CLUS_TEST_VCRUNTIME_STRING_H
_CRT_BEGIN_C_HEADER
void *memcpy(void*, const void*, size_t), *memmove(void*, const void*, size_t), *memset(void*, int, size_t);
int memcmp(const void*, const void*, size_t);
_CONST_RETURN void* memchr(const void*, int, size_t);
_CONST_RETURN char *strchr(const char*, int), *strrchr(const char*, int), *strstr(const char*, const char*);
_CONST_RETURN wchar_t *wcschr(const wchar_t*, wchar_t), *wcsrchr(const wchar_t*, wchar_t),
    *wcsstr(const wchar_t*, const wchar_t*);
_CRT_END_C_HEADER
#endif
