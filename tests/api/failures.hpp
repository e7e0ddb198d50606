#pragma once
// What tests expect of calls that fail.
#include "cluster_fixture.hpp"

namespace clus::test {

// Every function that needs the configuration without having a handle that brought one along.
inline void expect_everything_fails(DWORD error) {
  const auto failed = [error](const char* function, bool refused) {
    EXPECT_TRUE(refused) << function;
    EXPECT_EQ(GetLastError(), error) << function;
    SetLastError(kUntouched);
  };
  failed("CreateCluster", create("C1", {"N1"}) == nullptr);
  failed("OpenCluster", OpenCluster(wide("C1").c_str()) == nullptr);
  failed("OpenCluster(null)", OpenCluster(nullptr) == nullptr);
  failed("OpenClusterEx", OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr) == nullptr);
  DWORD value = 0;
  EXPECT_EQ(GetNodeClusterState(nullptr, &value), error);
  EXPECT_EQ(GetNodeClusterState(wide("N1").c_str(), &value), error);
  EXPECT_EQ(GetClusterNodeId(nullptr, nullptr, &value), error);
}

// The text; "(not known)" when there is none.
inline std::string cause() {
  DWORD count = 0;
  const DWORD asked = ClusapiGetErrorCause(nullptr, &count);
  if (asked == ERROR_NOT_FOUND) return "(not known)";
  EXPECT_EQ(asked, DWORD{ERROR_MORE_DATA});
  Text text(count + 1, 0);
  ++count;
  EXPECT_EQ(ClusapiGetErrorCause(text.data(), &count), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(count, text.size() - 1);
  return narrow(text.c_str());
}

inline void expect_cause(DWORD error, const std::vector<std::string>& parts) {
  EXPECT_EQ(GetLastError(), error);
  const std::string text = cause();
  for (const std::string& part : parts) EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
}

}  // namespace clus::test
