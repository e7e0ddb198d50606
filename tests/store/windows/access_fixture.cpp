#include "access_fixture.hpp"

namespace clus::test {

AccessTest::AccessTest() {
  folder_.write("config.json", R"({"log": {"level": "debug"}})");
  std::filesystem::remove(trace());
  SetEnvironmentVariableW(L"CLUSAPI_CONFIG", config_.c_str());
  SetEnvironmentVariableW(L"CLUSAPI_STATE_DIR", state_.c_str());
  SetEnvironmentVariableW(L"CLUSAPI_TRACE", trace().c_str());
  SetEnvironmentVariableW(L"CLUSAPI_INSTANT", L"1");
}

std::filesystem::path AccessTest::trace() {
  static const Folder folder;
  return folder / "trace.txt";
}

void AccessTest::expect_working_library(const std::string& name) const {
  ASSERT_TRUE(create(name, {name + "-N1"})) << last_cause();
  EXPECT_TRUE(open(name)) << last_cause();
  EXPECT_NE(bytes_of(state_ / "cluster.log").find(name), std::string::npos);
  EXPECT_NE(bytes_of(trace()).find(name + "-N1"), std::string::npos);
}

std::string AccessTest::last_cause() {
  WCHAR text[2'048] = {};
  DWORD cch = 2'048;
  ClusapiGetErrorCause(text, &cch);
  return narrow(text);
}

}  // namespace clus::test
