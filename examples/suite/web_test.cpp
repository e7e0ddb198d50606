// Tests a nightly failback and a retry, without sleeping. Run: cmake -B build && cmake --build build && ctest --test-dir build
#include <clusapi/gtest.hpp>

namespace {

bool MoveWeb(HCLUSTER cluster) {  // the code under test
  const HGROUP group = OpenClusterGroup(cluster, CLUSAPI_TEXT("Web"));
  if (!group) return false;
  bool moved = false;
  for (int attempt = 0; attempt < 5 && !moved; ++attempt) {
    const DWORD result = MoveClusterGroup(group, nullptr);
    moved = result == ERROR_SUCCESS || result == ERROR_IO_PENDING;
  }
  CloseClusterGroup(group);
  return moved;
}

struct Web : clusapi::ClusterTest {
  Web() {
    options.file = "web.json";
    options.instant = true;
    options.fail_on_warnings = true;
  }
};

TEST_F(Web, FailsBackOnlyAtNight) {
  AdvanceUntil("12:00");
  NodeDown("N1");
  NodeUp("N1");
  Advance(std::chrono::hours(13));
  EXPECT_EQ(Owner("Web"), "N2");
  AdvanceUntil("02:01");
  EXPECT_EQ(Owner("Web"), "N1");
}

TEST_F(Web, RetriesExactlyTwice) {
  const int fault =
      AddFault({{"kind", "function"}, {"name", "MoveClusterGroup"}, {"error", ERROR_INVALID_STATE}, {"times", 2}});
  EXPECT_TRUE(MoveWeb(Handle()));
  EXPECT_EQ(Hits(fault), 2);
  const auto calls = Calls("MoveClusterGroup");
  ASSERT_EQ(calls.size(), 3U);
  EXPECT_EQ(calls.back().error, 0U);
}

}  // namespace
