#include "preload/portable/windows_programs.hpp"

#include <gtest/gtest.h>

namespace clus::preload {
namespace {

TEST(WindowsPrograms, NetIsHarmlessOnlyIfItControlsTheClusterService) {
  for (const wchar_t* verb : {L"start", L"STOP", L"pause", L"continue"})
    for (const wchar_t* service : {L"ClusSvc", L"clussvc /y", L"Cluster Service"})
      EXPECT_TRUE(use_of_program(L"net", {L"net", verb, service}).is_harmless_with_hooks) << verb << ' ' << service;
  for (const wchar_t* name : {L"clussvc", L"Cluster Service Admins"})
    EXPECT_FALSE(use_of_program(L"net", {L"net", L"localgroup", name, L"/add"}).is_harmless_with_hooks) << name;
}

}  // namespace
}  // namespace clus::preload
