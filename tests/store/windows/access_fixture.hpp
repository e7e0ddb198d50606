#pragma once
// A state folder, a configuration file, a log and a trace: every kind of file that the embedded engine opens.
#include <windows.h>

#include "../../api/cluster_fixture.hpp"

namespace clus::test {

inline std::string file_name(const wchar_t* path) { return utf8(std::filesystem::path(path).filename()); }

class AccessTest : public testing::Test {
 protected:
  AccessTest() {
    folder_.write("config.json", R"({"log": {"level": "debug"}})");
    std::filesystem::remove(trace());
    SetEnvironmentVariableW(L"CLUSAPI_CONFIG", config_.c_str());
    SetEnvironmentVariableW(L"CLUSAPI_STATE_DIR", state_.c_str());
    SetEnvironmentVariableW(L"CLUSAPI_TRACE", trace().c_str());
    SetEnvironmentVariableW(L"CLUSAPI_INSTANT", L"1");
  }

  // The library reads CLUSAPI_TRACE once per process.
  static std::filesystem::path trace() {
    static const Folder folder;
    return folder / "trace.txt";
  }

  // Creates a cluster, and expects it in the database, the log and the trace.
  void expect_working_library(const std::string& name) const {
    ASSERT_TRUE(create(name, {name + "-N1"})) << last_cause();
    EXPECT_TRUE(open(name)) << last_cause();
    EXPECT_NE(bytes_of(state_ / "cluster.log").find(name), std::string::npos);
    EXPECT_NE(bytes_of(trace()).find(name + "-N1"), std::string::npos);
  }

  static std::string last_cause() {
    WCHAR text[2'048] = {};
    DWORD cch = 2'048;
    ClusapiGetErrorCause(text, &cch);
    return narrow(text);
  }

  Folder folder_;
  const std::filesystem::path state_ = folder_ / "state", config_ = folder_ / "config.json";
};

}  // namespace clus::test
