// Replaces a header of Visual C++, as far as the Windows SDK needs it.
#include <stdarg.h>

#if defined(_MSC_VER) && !defined(CLUS_TEST_VCRUNTIME_H)
#define CLUS_TEST_VCRUNTIME_H
#include <sal.h>
#define _CRT_PACKING 8
#if defined(__cplusplus)
#define _CRT_BEGIN_C_HEADER extern "C" {
#define _CRT_END_C_HEADER }
#define _HAS_CXX17 (_MSVC_LANG >= 201703L)
#define _HAS_CXX20 (_MSVC_LANG >= 202002L)
#define _HAS_CXX23 0
#define _NODISCARD [[nodiscard]]
#define _CONST_RETURN const
#define _MSVC_CONSTEXPR [[msvc::constexpr]]
#define NULL 0
#else
#define _CRT_BEGIN_C_HEADER
#define _CRT_END_C_HEADER
#define _NODISCARD
#define _CONST_RETURN
#define NULL ((void*)0)
typedef unsigned short wchar_t;
#endif
typedef __SIZE_TYPE__ size_t;
typedef __PTRDIFF_TYPE__ ptrdiff_t, intptr_t;
typedef __UINTPTR_TYPE__ uintptr_t;
#define _HAS_EXCEPTIONS 1
#define _WConst_return _CONST_RETURN
#define __CRTDECL __cdecl
#define __CLRCALL_OR_CDECL __cdecl
#define __CLRCALL_PURE_OR_CDECL __cdecl
#define __CLR_OR_THIS_CALL
#define _CRTIMP
#define _VCRTIMP
#define _UNALIGNED
#define _CRT_DEPRECATE_TEXT(text) __declspec(deprecated(text))
#if defined(_CRT_SECURE_NO_WARNINGS)
#define _CRT_INSECURE_DEPRECATE(better)
#else
#define _CRT_INSECURE_DEPRECATE(better) _CRT_DEPRECATE_TEXT("C4996")
#endif
#define _CRT_INSECURE_DEPRECATE_MEMORY(better)
#define _CRT_STRINGIZE_(x) #x
#define _CRT_STRINGIZE(x) _CRT_STRINGIZE_(x)
#define _CRT_WIDE_(x) L##x
#define _CRT_WIDE(x) _CRT_WIDE_(x)
#define __crt_countof(array) (sizeof(array) / sizeof *(array))
#define __crt_va_start __builtin_va_start
#define __crt_va_arg __builtin_va_arg
#define __crt_va_end __builtin_va_end
#endif
