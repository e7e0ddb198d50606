// What becomes of an agent that requires fencing when its runner is killed, or /run is full.
#include <sys/mount.h>

#include "ground.hpp"
#include "runner/processes/agent_notes.hpp"
#include "runner/processes/control_group.hpp"

namespace clus::runner {
namespace {

constexpr char kLock[] = "agent/a";
constexpr char kAwaitsGo[] = ": >waiting; until [ -e go ]; do sleep 0.01; done; echo goes on; ";

class LostRunner : public DriverTest {
 protected:
  void SetUp() override {
    DriverTest::SetUp();
    if (!IsSkipped() && !processes::ControlGroup::make()) GTEST_SKIP() << "it takes cgroups of version 2";
  }

  // The agent's "stop" skips its work unless the server runs. The arguments are commands in the middle of the actions.
  void write_agent(const std::string& in_start, const std::string& in_stop) {
    script("agent",
           "printf '%s ' $1 >>actions\nruns() { [ -s pid ] && grep -qs sleep /proc/$(cat pid)/cmdline; }\n"
           "case $1 in\nstart) : >mounted; " +
               in_start + "setsid sleep 600 & echo $! >pid; until runs; do sleep 0.01; done;;\n" +
               "stop) runs || exit 0; kill $(cat pid); rm pid; " + in_stop +
               "rm mounted;;\nmonitor) runs || exit 7;; esac");
  }

  std::unique_ptr<Driver> agent(ScriptGrant grant = {}) {
    grant.path = path("agent");
    grant.resource_id = "own";
    return drive({kLock, true, grant});
  }

  // The runner is killed while the agent waits for the file "go".
  void lose_runner_during(Outcome (Driver::*call)(std::stop_token)) {
    in_lost_runner([&] {
      Driver* const driver = agent().release();
      if (call != &Driver::start && driver->start({}) != Outcome{}) return false;
      std::thread([driver, call] { (driver->*call)({}); }).detach();
      return appears("waiting");
    });
  }

  Outcome terminate_during_action() {
    const auto driver = agent();
    EXPECT_TRUE(processes_->has_running_action(kLock));
    auto terminated = std::async(std::launch::async, [&] { return driver->terminate({}); });
    folder_.write("go", "");
    return terminated.get();
  }

  void await_end_of_action() {
    agent();
    ASSERT_TRUE(soon([this] { return !processes_->has_running_action(kLock); }));
  }

  bool is_mounted() const { return std::filesystem::exists(path("mounted")); }
  std::string actions() const { return text_of(path("actions")); }
};

TEST_F(LostRunner, LeavesTheServerToTheNextRunnersStop) {
  write_agent(stubborn_child(), "");
  in_lost_runner([&] { return agent().release()->start({}) == Outcome{}; });
  EXPECT_EQ(agent()->terminate({}), Outcome{});
  EXPECT_FALSE(is_mounted());
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(LostRunner, LetsItsStartFinishBeforeTheStop) {
  write_agent(kAwaitsGo, "");
  lose_runner_during(&Driver::start);
  EXPECT_EQ(terminate_during_action(), Outcome{});
  EXPECT_EQ(actions(), "monitor start stop ");
  EXPECT_FALSE(is_mounted());
}

TEST_F(LostRunner, LetsItsStopFinishAndCount) {
  write_agent(stubborn_child(), kAwaitsGo);
  lose_runner_during(&Driver::stop);
  EXPECT_EQ(terminate_during_action(), Outcome{});
  EXPECT_FALSE(is_mounted());
  EXPECT_FALSE(has_stubborn_child());
  EXPECT_EQ(agent()->terminate({}), Outcome{});
  EXPECT_EQ(actions(), "monitor start stop ");
}

TEST_F(LostRunner, OnAStandbyOwesNoStopThatHasCountedSince) {
  write_agent("", kAwaitsGo);
  lose_runner_during(&Driver::stop);
  folder_.write("go", "");
  await_end_of_action();
  processes::AgentNotes(folder_.path() / "agents", "", "agent/unrelated", "other").set_owes_stop(true);
  EXPECT_EQ(agent({.owes_stop = true})->stop({}), Outcome{});

  processes::AgentNotes(folder_.path() / "agents", "", "agent/with-other-properties", "own").set_owes_stop(true);
  EXPECT_TRUE(fails_with(agent({.owes_stop = true})->stop({}), 31, "proves nothing"));
}

TEST_F(LostRunner, OwesAStopThatFailsLater) {
  write_agent("", std::string(kAwaitsGo) + "exit 1; ");
  lose_runner_during(&Driver::stop);
  EXPECT_TRUE(fails_with(terminate_during_action(), 31, "proves nothing"));
}

TEST_F(LostRunner, OwesAStopThatTimesOutLater) {
  write_agent("", kAwaitsGo);
  in_lost_runner([&] {
    Driver* const driver = agent().release();
    if (driver->start({}) != Outcome{}) return false;
    timing_.pending_ms = 1;  // only the token limits an action while its runner lives
    std::thread([driver] { driver->stop({}); }).detach();
    return appears("waiting");
  });
  await_end_of_action();
  EXPECT_TRUE(fails_with(agent()->terminate({}), 31, "proves nothing"));
}

TEST_F(LostRunner, EndsAStartThatTimesOutLaterButNotItsServer) {
  script(
      "agent",
      "case $1 in start) setsid sleep 600 & echo $! >pid; timeout 600 sh -c 'echo $$ >late; : >waiting; sleep 600';;\n"
      "stop) grep -q sleep /proc/$(cat pid)/cmdline && ! grep -qs sleep /proc/$(cat late)/cmdline;;\n"
      "monitor) exit 7;; esac");
  timing_.pending_ms = 1;
  lose_runner_during(&Driver::start);
  await_end_of_action();
  EXPECT_EQ(agent()->terminate({}), Outcome{});
}

TEST_F(LostRunner, EndsItsCheckBeforeTheNextRunnersStop) {
  script("agent",
         "case $1 in start) : >on;; stop) flock --wait 60 busy true;;\n"
         "monitor) [ -e on ] || exit 7; flock busy sh -c ': >waiting; sleep 600';; esac");
  in_lost_runner([&] {
    Driver* const driver = agent().release();
    if (driver->start({}) != Outcome{}) return false;
    std::thread([driver] { driver->check(Check::IsAlive, {}); }).detach();
    return appears("waiting");
  });
  EXPECT_EQ(agent()->terminate({}), Outcome{});
}

TEST_F(LostRunner, DoesNotBelieveAnOldStopOnceAProbeHasFoundTheResource) {
  write_agent("", "");
  const auto first = agent();
  ASSERT_EQ(first->start({}), Outcome{});
  ASSERT_EQ(first->stop({}), Outcome{});
  agent({.was_found = true});
  EXPECT_EQ(agent()->terminate({}), Outcome{});
  EXPECT_EQ(actions(), "monitor start stop stop ");
}

TEST_F(LostRunner, HasARecorderThatPassesOnTheSignalOfAnAction) {
  write_agent("", "kill -USR1 $$; ");
  const auto driver = agent();
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_TRUE(fails_with(driver->stop({}), 1067, "(SIGUSR1)"));
}

// Neither blocks nor inodes are left where the notes are.
class FullRun : public LostRunner {
 protected:
  void SetUp() override {
    LostRunner::SetUp();
    if (IsSkipped()) return;
    std::filesystem::create_directory(path("agents"));
    ASSERT_EQ(::mount("notes", path("agents").c_str(), "tmpfs", 0, "size=64k,nr_inodes=32"), 0);
  }

  void TearDown() override { ::umount2(path("agents").c_str(), MNT_DETACH); }

  void fill() const {
    for (int number = 0; number < 32; ++number)
      std::ofstream(path("agents/filler-" + std::to_string(number))) << std::string(64 << 10, 'x');
  }
};

TEST_F(FullRun, KeepsNoStopOfTheOwnerFromRunning) {
  script("agent", "case $1 in start) : >mounted;; monitor) [ -e mounted ] || exit 7;; stop) rm mended mounted;; esac");
  const auto driver = agent();
  ASSERT_EQ(driver->start({}), Outcome{});
  fill();
  EXPECT_TRUE(fails_with(driver->stop({}), 31, "stop\" ended with status 1"));
  folder_.write("mounted", "");
  folder_.write("mended", "");
  EXPECT_EQ(agent()->terminate({}), Outcome{});
  EXPECT_FALSE(is_mounted());
}

TEST_F(FullRun, KeepsNoStopOfAStandbyFromRunning) {
  write_agent("", "");
  agent();
  processes_->probe({kLock, true, ScriptGrant{path("agent")}}, 600'000, {});
  fill();
  EXPECT_EQ(agent()->stop({}), Outcome{});
  EXPECT_EQ(actions(), "monitor stop ");
}

}  // namespace
}  // namespace clus::runner
