#pragma once
// `clusnode test-fence`: tries this machine's entry of fencing.json for another machine.
//
// The command itself only asks for the power status. A power cycle is a stored request like any other, which the local
// runner executes. So it cannot cost the majority, and the power returns even if the command is interrupted.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct FenceTest {
  std::string machine{};
  unsigned device = 0;  // from 1; 0: all, or the first for a power cycle
  bool cycles_power = false;
  bool is_forced = false;  // although other machines run resources that require fencing
};

// Prints each result. Throws a Refusal unless all is well.
void test_fence(const Files& files, const FenceTest& test);

}  // namespace clus::node
