// What Linux has in place of services and of the memory of Windows.
#include "fixture.hpp"

namespace clus::test {
namespace {

TEST(ResutilsOnLinux, services_are_not_implemented) {
  const LPCWSTR name = W("service");
  SC_HANDLE service = nullptr;
  for (const DWORD code :
       {ResUtilStartResourceService(name, &service), ResUtilVerifyResourceService(name), ResUtilVerifyService(service),
        ResUtilStopResourceService(name), ResUtilStopService(service),
        ResUtilSetResourceServiceStartParameters(name, nullptr, &service, nullptr, nullptr),
        ResUtilSetResourceServiceStartParametersEx(name, nullptr, &service, GENERIC_ALL, nullptr, nullptr),
        ResUtilSetResourceServiceEnvironment(name, nullptr, nullptr, nullptr),
        ResUtilRemoveResourceServiceEnvironment(name, nullptr, nullptr),
        ResUtilTerminateServiceProcessFromResDll(0, FALSE, nullptr, nullptr, nullptr)})
    EXPECT_CODE(code, 120);
}

TEST(ResutilsOnLinux, local_memory_is_fixed) {
  EXPECT_EQ(taken(LocalAlloc(LPTR, 3), 3), std::string(3, '\0'));
  EXPECT_FAILS(LocalAlloc(2, 3), 87);
}

}  // namespace
}  // namespace clus::test
