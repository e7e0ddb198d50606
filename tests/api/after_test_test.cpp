// The checks that follow every test skip what they cannot read. So each must be seen to find its fault.
#include "after_test.hpp"

#include <gtest/gtest-spi.h>

#include "cluster_fixture.hpp"

namespace clus::test {
namespace {

class CheckAfterTest : public ClusterTest {
 protected:
  CheckAfterTest() { EXPECT_NE(create("C1", {"N1"}), nullptr); }

  static void set_text_of_root(const char* name, const std::string& text) {
    const Cluster cluster = open("C1");
    const Key root(GetClusterKey(cluster.get(), KEY_ALL_ACCESS));
    const Text data = wide(text);
    EXPECT_EQ(ClusterRegSetValue(root.get(), wide(name).c_str(), REG_SZ, reinterpret_cast<const BYTE*>(data.c_str()),
                                 static_cast<DWORD>((data.size() + 1) * sizeof(WCHAR))),
              kSuccess);
  }
};

TEST_F(CheckAfterTest, finds_an_open_handle) {
  ASSERT_NE(OpenCluster(wide("C1").c_str()), nullptr);
  EXPECT_NONFATAL_FAILURE(check_after_test(folder_.path()), "C1");
}

TEST_F(CheckAfterTest, finds_the_id_of_no_object) {
  set_text_of_root("Needs", "[0f8fad5b-d9cb-469f-a165-70867728950e]");
  EXPECT_NONFATAL_FAILURE(check_after_test(folder_.path()), "0f8fad5b");
  set_text_of_root("Needs", "");
}

#if !defined(_WIN32)
TEST_F(CheckAfterTest, finds_an_open_file) {
  const std::ofstream file(folder_ / "forgotten");
  EXPECT_NONFATAL_FAILURE(check_after_test(folder_.path()), "forgotten");
}
#endif

}  // namespace
}  // namespace clus::test
