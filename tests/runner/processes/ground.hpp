#pragma once
// What the tests of drivers stand on. The program has a network, mounts and a /run of its own.
#include <gtest/gtest.h>

#include <functional>
#include <future>
#include <memory>
#include <string>

#include "../../files.hpp"
#include "runner/processes/posix.hpp"
#include "runner/processes/processes.hpp"

namespace clus::runner {

inline void PrintTo(const Outcome& outcome, std::ostream* out) {
  *out << to_win32(outcome.status) << ' ' << outcome.why;
}

std::string text_of(const std::filesystem::path& file);
bool soon(const std::function<bool()>& condition);
testing::AssertionResult fails_with(const Outcome& outcome, std::uint32_t status, const std::string& words);

class DriverTest : public testing::Test {
 protected:
  void SetUp() override;

  std::unique_ptr<Driver> drive(const Grant& grant);
  Outcome failure();  // waits for the voice

  std::string path(const std::string& name) const { return folder_ / name; }
  std::string script(const std::string& name, const std::string& lines) const;
  bool appears(const std::string& name) const;

  // Lines for a shell. They leave a process behind that has its own session and another user, and ignores SIGTERM.
  std::string stubborn_child() const;
  bool has_stubborn_child() const;

  // Runs `work` in another process, which is killed when that returns true. A stubborn child must end with it.
  void in_killed_runner(const std::function<bool()>& work);

  // Kills such a process without freezing its children first, and expects nothing of them.
  void in_lost_runner(const std::function<bool()>& work);

  test::Folder folder_;
  Millis grace_ms_ = kAgentGrace_ms;
  Timing timing_;
  std::promise<Outcome> voiced_;
  std::future<Outcome> heard_ = voiced_.get_future();
  std::unique_ptr<Processes> processes_;

 private:
  pid_t run_in_runner(const std::function<bool()>& work);  // returns the stopped process, or 0

  Descriptor held_;
};

}  // namespace clus::runner
