// The system that scripts/wine presents to a program.
#include <gtest/gtest.h>
#include <windows.h>

extern "C" LONG WINAPI RtlGetVersion(OSVERSIONINFOW* version);  // unlike GetVersionEx, it ignores the manifest

namespace {

TEST(Wine, ReportsWindows10OrNewer) {
  OSVERSIONINFOW version{};
  version.dwOSVersionInfoSize = sizeof version;
  ASSERT_EQ(RtlGetVersion(&version), 0);
  EXPECT_GE(version.dwMajorVersion, 10U);
}

TEST(Wine, HasTheLibraryThatDotNetAssembliesImport) { EXPECT_NE(LoadLibraryW(L"mscoree.dll"), nullptr); }

}  // namespace
