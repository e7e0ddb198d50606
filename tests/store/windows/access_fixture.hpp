#pragma once
// A state folder, a configuration file, a log and a trace: every kind of file that the embedded engine opens.
#include <windows.h>

#include "../../api/cluster_fixture.hpp"

namespace clus::test {

inline std::string file_name(const wchar_t* path) { return utf8(std::filesystem::path(path).filename()); }

class AccessTest : public testing::Test {
 protected:
  AccessTest();

  // The library reads CLUSAPI_TRACE once per process.
  static std::filesystem::path trace();

  // Creates a cluster, and expects it in the database, the log and the trace.
  void expect_working_library(const std::string& name) const;

  static std::string last_cause();

  Folder folder_;
  const std::filesystem::path state_ = folder_ / "state", config_ = folder_ / "config.json";
};

}  // namespace clus::test
