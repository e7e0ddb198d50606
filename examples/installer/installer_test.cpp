// Tests an installer that tries twice. Change "times" to 2 to see the cause and the log of a failure.
// Run: cmake -B build && cmake --build build && ctest --test-dir build --output-on-failure
#include <clusapi/gtest.hpp>
#ifdef _WIN32
#include <objbase.h>
#endif

namespace {

bool Install() {  // the code under test
  PCWSTR nodes[] = {CLUSAPI_TEXT("S1"), CLUSAPI_TEXT("S2"), CLUSAPI_TEXT("S3")};
  CLUSTER_IP_ENTRY address{CLUSAPI_TEXT("10.0.0.50"), 24};
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = CLUSAPI_TEXT("SHOP");
  config.cNodes = 3;
  config.ppszNodeNames = nodes;
  config.cIpEntries = 1;
  config.pIpEntries = &address;
  config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
#ifdef _WIN32
  CoInitializeEx(nullptr, COINIT_MULTITHREADED | COINIT_DISABLE_OLE1DDE);
#endif
  for (int attempt = 0; attempt < 2; ++attempt)
    if (const HCLUSTER cluster = CreateCluster(&config, nullptr, nullptr)) return CloseCluster(cluster);
  return false;
}

struct Installer : clusapi::ClusterTest {
  Installer() {
    options.nodes.emplace();  // no cluster yet
    options.strict = options.fail_on_warnings = true;
  }
};

TEST_F(Installer, RetriesAFailedCreation) {
  AddFault({{"call", "create"}, {"phase", "FormingCluster"}, {"times", 1}});
  ASSERT_TRUE(Install()) << Calls("CreateCluster").back().cause;
  EXPECT_EQ(State("resource", "Cluster Name"), "Online");
}

}  // namespace
