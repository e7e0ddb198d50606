// Functions of which nobody has published what they do.
#include "fixture.hpp"

#if !defined(_WIN32)
#include <dlfcn.h>
#endif

namespace clus::test {
namespace {

TEST(ResutilsUndocumented, say_that_they_are_not_implemented) {
  DWORD result = 0;
  EXPECT_CODE(ResUtilVerifyShutdownSafe(0, 0, &result), 120);
  for (const char* name : {
#include "without_prototype.inc"
       }) {
#if defined(_WIN32)
    auto* const function = reinterpret_cast<void*>(GetProcAddress(GetModuleHandleW(L"resutils.dll"), name));
#else
    void* const function = dlsym(RTLD_DEFAULT, name);
#endif
    ASSERT_EQ(function != nullptr, sizeof function == 8) << name;
    if (!function) continue;
    SetLastError(kUntouched);
    reinterpret_cast<DWORD_PTR (*)()>(function)();
    EXPECT_CODE(GetLastError(), 120) << name;
  }
}

}  // namespace
}  // namespace clus::test
