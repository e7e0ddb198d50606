#include "base/spawn.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include "base/descriptor.hpp"

namespace clus {
namespace {

int status_of_script(const std::string& script, const SpawnOptions& options) {
  const Spawned child = spawn_program({"/bin/sh", "-c", script}, options);
  int status = -1;
  if (child.id != 0) ::waitpid(child.id, &status, 0);
  return status;
}

TEST(SpawnedProgram, GetsItsStreamsAndEnvironmentAndOtherFilesOnlyOnRequest) {
  const Descriptor zero(::open("/dev/zero", O_RDWR));
  for (const bool inherits : {false, true}) {
    const SpawnOptions options{.environment = std::vector<std::string>{"A=b"},
                               .streams = {*zero, SpawnOptions::kNullDevice, SpawnOptions::kInherited},
                               .inherits_files = inherits};
    EXPECT_EQ(status_of_script("[ $A$HOME = b -a /dev/fd/0 -ef /dev/zero -a /dev/fd/1 -ef /dev/null ]", options), 0);
    EXPECT_EQ(status_of_script("[ -e /dev/fd/" + std::to_string(*zero) + " ]", options) == 0, inherits);
  }
}

TEST(SpawnedProgram, ThatCannotStartTellsTheStep) {
  for (const bool inherits : {false, true}) {
    const Spawned child = spawn_program({"/no/such/program"}, {.inherits_files = inherits});
    EXPECT_EQ(child.id, 0);
    EXPECT_EQ(child.failure.step, SpawnFailure::kProgram);
    EXPECT_EQ(child.failure.code, ENOENT);
  }
  const Spawned child = spawn_program({"/bin/sh"}, {.prepare = [] { return ::chdir("/dev/null") == 0 ? 0 : 7; }});
  EXPECT_EQ(child.failure.step, 7);
  EXPECT_EQ(child.failure.code, ENOTDIR);
}

}  // namespace
}  // namespace clus
