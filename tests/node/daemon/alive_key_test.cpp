#include "node/daemon/alive_key.hpp"

#include <gtest/gtest.h>

#include "../../files.hpp"

namespace clus::node {
namespace {

TEST(Boot, is_that_of_the_kernel_with_the_start_of_the_first_process) {
  const test::Folder proc;
  std::filesystem::create_directories(proc / "sys/kernel/random");
  std::filesystem::create_directories(proc / "1");
  proc.write("sys/kernel/random/boot_id", "kernel\n");
  EXPECT_EQ(boot_of(proc.path()), "kernel/");
  proc.write("1/stat", "1 (a) b\nc) S 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 4711 23\n");
  EXPECT_EQ(boot_of(proc.path()), "kernel/4711");
}

}  // namespace
}  // namespace clus::node
