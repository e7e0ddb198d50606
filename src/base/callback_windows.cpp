// Implements call_with_seh_frame(). g++ has no __try, so for that compiler the SEH frame is written in assembly. See
// Microsoft's "x64 exception handling" and "RtlUnwind".
#include <windows.h>

#include <cstdint>

#include "base/callback.hpp"

namespace clus {
namespace {

bool is_dotnet_loaded() {
  return GetModuleHandleW(L"coreclr.dll") || GetModuleHandleW(L"clr.dll") || GetModuleHandleW(L"mscorwks.dll");
}

// Returns whether a C++ or .NET program threw the exception, as opposed to a crash or a message to the debugger.
bool is_language_exception(DWORD code) {
  constexpr DWORD kApplicationError = 0xE0000000;  // severity "error" and the customer bit
  if ((code & kApplicationError) == kApplicationError) return true;
  // .NET throws NullReferenceException, DivideByZeroException and OverflowException with these hardware fault codes, so
  // accept the codes if .NET is loaded.
  return (code == EXCEPTION_ACCESS_VIOLATION || code == EXCEPTION_INT_DIVIDE_BY_ZERO ||
          code == EXCEPTION_INT_OVERFLOW) &&
         is_dotnet_loaded();
}

}  // namespace

#if defined(_MSC_VER)

bool call_with_seh_frame(void (*function)(const void*), const void* context) {
  __try {
    function(context);
    return true;
  } __except (is_language_exception(GetExceptionCode()) ? EXCEPTION_EXECUTE_HANDLER : EXCEPTION_CONTINUE_SEARCH) {
    return false;
  }
}

#else

extern "C" bool clus_seh_call(void (*function)(const void*), const void* context);

namespace {

// Destroys the object of a Visual C++ exception, as the catcher must. The record's parameters are a version, the
// object, a description of its type, and on x64 the image base to which that description is relative.
void destroy_thrown_object(const EXCEPTION_RECORD& record, const void* frame) {
  constexpr DWORD kVisualCppException = 0xE06D7363;
  struct ThrowInfo {
    std::uint32_t attributes;
    std::uint32_t destructor;
  };
  if (record.ExceptionCode != kVisualCppException || record.NumberParameters < 3) return;
  const ULONG_PTR object = record.ExceptionInformation[1];
  const auto* const type = reinterpret_cast<const ThrowInfo*>(record.ExceptionInformation[2]);
  if (!object || !type || !type->destructor) return;
  // Do not destroy an exception object that lies further up the stack: it was rethrown, and a catch block there owns
  // it.
  if (object > reinterpret_cast<ULONG_PTR>(frame)) return;
  const ULONG_PTR base = record.NumberParameters > 3 ? record.ExceptionInformation[3] : 0;
  // Call the object's destructor. fastcall passes the first argument in the register that holds `this`.
  reinterpret_cast<void(__fastcall*)(ULONG_PTR)>(base + type->destructor)(object);
}

// Unwinds to the frame of clus_seh_call, which then returns false.
void unwind_to(void* frame, EXCEPTION_RECORD* record);

}  // namespace

extern "C" [[gnu::used]] EXCEPTION_DISPOSITION clus_seh_handler(EXCEPTION_RECORD* record, void* frame, CONTEXT*,
                                                                void*) {
  if (!(record->ExceptionFlags & EXCEPTION_UNWIND) && is_language_exception(record->ExceptionCode)) {
    destroy_thrown_object(*record, frame);
    unwind_to(frame, record);
  }
  return ExceptionContinueSearch;
}

bool call_with_seh_frame(void (*function)(const void*), const void* context) {
  return clus_seh_call(function, context);
}

#if defined(__x86_64__)

extern "C" void clus_seh_caught();

__asm__(R"(
  .text
  .seh_proc clus_seh_call
clus_seh_call:
  subq $40, %rsp
  .seh_stackalloc 40
  .seh_endprologue
  .seh_handler clus_seh_handler, @except
  xchgq %rcx, %rdx
  call *%rdx
  movl $1, %eax
clus_seh_caught:
  addq $40, %rsp
  ret
  .seh_endproc
)");

namespace {
void unwind_to(void* frame, EXCEPTION_RECORD* record) {
  CONTEXT scratch;
  RtlUnwindEx(frame, reinterpret_cast<void*>(clus_seh_caught), record, nullptr, &scratch, nullptr);
}
}  // namespace

#else

extern "C" void clus_seh_unwind(void* frame, EXCEPTION_RECORD* record);

// 32-bit x86: clus_seh_call adds its frame to the thread's list of exception handlers at fs:0. RtlUnwind may change
// every register except ebp and esp.
__asm__(R"(
  .text
_clus_seh_call:
  pushl %ebp
  movl %esp, %ebp
  pushl %ebx
  pushl %esi
  pushl %edi
  pushl $_clus_seh_handler
  pushl %fs:0
  movl %esp, %fs:0
  pushl 12(%ebp)
  call *8(%ebp)
  addl $4, %esp
  movl $1, %eax
1:
  popl %fs:0
  addl $4, %esp
  popl %edi
  popl %esi
  popl %ebx
  popl %ebp
  ret

_clus_seh_unwind:
  pushl %ebp
  movl %esp, %ebp
  pushl $0
  pushl 12(%ebp)
  pushl $2f
  pushl 8(%ebp)
  call _RtlUnwind@16
2:
  movl 8(%ebp), %esp
  xorl %eax, %eax
  jmp 1b
)");

namespace {
void unwind_to(void* frame, EXCEPTION_RECORD* record) { clus_seh_unwind(frame, record); }
}  // namespace

#endif
#endif

}  // namespace clus
