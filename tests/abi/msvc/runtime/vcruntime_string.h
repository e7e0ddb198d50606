#pragma once
// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#if defined(_MSC_VER)
#include <vcruntime.h>
_CRT_BEGIN_C_HEADER
void *memcpy(void*, const void*, size_t), *memmove(void*, const void*, size_t), *memset(void*, int, size_t);
int memcmp(const void*, const void*, size_t);
_CONST_RETURN void* memchr(const void*, int, size_t);
_CONST_RETURN char *strchr(const char*, int), *strrchr(const char*, int), *strstr(const char*, const char*);
_CONST_RETURN wchar_t *wcschr(const wchar_t*, wchar_t), *wcsrchr(const wchar_t*, wchar_t),
    *wcsstr(const wchar_t*, const wchar_t*);
_CRT_END_C_HEADER
#endif
