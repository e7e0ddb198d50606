#pragma once
// `clusnode test-fence`: tests this machine's fencing.json entry for another machine.
//
// The command itself only queries the power status. A power cycle is an ordinary stored fence request, which the local
// runner executes. It therefore cannot cost the majority, and the power returns even if the command is interrupted.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct FenceTest {
  std::string machine{};
  unsigned device = 0;  // 1-based device number; 0 means all devices, or the first for a power cycle
  bool cycles_power = false;
  bool is_forced = false;  // cycle the power even while resources that require fencing are running
};

// Tests a machine's fence devices and prints each result. Throws if the test fails.
void test_fence(const Files& files, const FenceTest& test);

}  // namespace clus::node
