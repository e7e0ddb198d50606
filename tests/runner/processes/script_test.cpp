#include <sys/mount.h>

#include <cstdlib>

#include "ground.hpp"
#include "runner/processes/agent_metadata.hpp"
#include "runner/processes/agent_notes.hpp"
#include "runner/processes/enclosure.hpp"

namespace clus::runner {
namespace {

using Parameters = std::map<std::string, std::string>;

class Script : public DriverTest {
 protected:
  // Returns an agent that notes its actions. `cases` of the shell come before those of one that works.
  std::unique_ptr<Driver> agent(const std::string& cases, bool lingers = true, const Parameters& parameters = {}) {
    const std::string file =
        script("agent", "printf '%s ' $1 >>actions\ncase $1 in\n" + cases +
                            "\nstart) : >on;; stop) rm -f on;; monitor) [ -e on ] || exit 7;; esac");
    return drive({"agent/a:1", lingers, ScriptGrant{file, parameters}});
  }

  // Returns such an agent for a resource that has never started.
  std::unique_ptr<Driver> new_agent(const std::string& cases) {
    agent(cases);
    return drive({.lock = "agent/a:1", .lingers = true, .what = ScriptGrant{path("agent")}, .is_new = true});
  }

  std::string stubborn_start() const { return "start) " + stubborn_child() + ";;\n"; }
  std::string actions() const { return text_of(path("actions")); }
};

TEST_F(Script, IsProbedStartedCheckedAndStopped) {
  const auto driver = agent("");
  EXPECT_EQ(driver->start({}), Outcome{});
  EXPECT_EQ(driver->check(Check::LooksAlive, {}), Outcome{});
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_EQ(actions(), "monitor start monitor stop ");
}

TEST_F(Script, OnAStandbyOnlySaysWhetherItRuns) {
  const auto probe = [&](const std::string& monitor, bool lingers = true, Millis timeout_ms = 600'000) {
    agent("monitor) " + monitor + ";;");
    return processes_->probe({"agent/a", lingers, ScriptGrant{path("agent")}}, timeout_ms, {});
  };
  EXPECT_EQ(probe("exit 7").runs, false);
  for (const char* active : {"exit 0", "exit 8", "exit 190"}) EXPECT_EQ(probe(active).runs, true);
  EXPECT_EQ(actions(), "monitor monitor monitor monitor ");
  EXPECT_EQ(probe("exit 0", false).runs, false);
  EXPECT_NE(probe("echo ocf-exit-reason:no fuser; exit 5").trouble.find("no fuser"), std::string::npos);
  EXPECT_EQ(probe("exit 1").runs, std::nullopt);
  EXPECT_EQ(probe("sleep 1000", true, 50).runs, std::nullopt);
  for (const char* vague : {"exit 1", "exit 3", "kill -9 $$"}) EXPECT_TRUE(probe(vague).is_unknown) << vague;
  for (const char* clear : {"exit 0", "exit 2", "exit 5", "exit 7"}) EXPECT_FALSE(probe(clear).is_unknown) << clear;
  EXPECT_FALSE(probe("exit 1", false).is_unknown);
}

TEST(AgentMetadata, AdvisesTheLongestTimeoutOfEachAction) {
  using processes::AdvisedTimeouts, processes::timeouts_in_metadata;
  EXPECT_EQ(timeouts_in_metadata(R"(desc><actions><action name="start" timeout="2m"/>
      <action
        timeout = '90' name='stop' /> <!-- > <action name="stop" timeout="1h"/> -->
      <action name="monitor" timeout="45s" depth="20"/><action name="monitor" note="a > b" timeout="500ms" interval="1h"/>
      </actions></resource-agent>)"),
            (AdvisedTimeouts{120'000, 90'000, 45'000}));
  for (const char* xml :
       {"", "<", "<action", R"(<action name="start" timeout="5)", R"(<action name="stop" timeout="-1"/>)",
        R"(<action name="stop" timeout="9y"/>)", R"(<actions name="stop" timeout="1"/>)"})
    EXPECT_EQ(timeouts_in_metadata("<actions>" + std::string(xml) + "</actions>"), AdvisedTimeouts{}) << xml;
}

TEST_F(Script, GetsItsParametersAndTheNameOfItsLock) {
  const auto driver =
      agent(R"(monitor) echo "$OCF_RESOURCE_INSTANCE $OCF_RESKEY_a $OCF_RESKEY_CRM_meta_interval" >>seen;;)", true,
            {{"a", "$(x) 'y'"}});
  EXPECT_EQ(driver->start({}), Outcome{});
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
  EXPECT_EQ(text_of(path("seen")), "agent-a_1 $(x) 'y' 0\nagent-a_1 $(x) 'y' 60000\n");
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_TRUE(fails_with(agent("", true, {{"a=b", "c"}})->start({}), 87, "a=b"));
}

TEST_F(Script, KeepsItsInstanceNameUnderAnotherLock) {
  agent("monitor) echo $OCF_RESOURCE_INSTANCE >>seen;;");
  for (const char* lock : {"agent/my-db-1", "agent/my-db-2"})
    processes_->probe({lock, true, ScriptGrant{.path = path("agent"), .instance = "1"}}, 600'000, {});
  EXPECT_EQ(text_of(path("seen")), "agent-my-db-1\nagent-my-db-1\n");
}

TEST_F(Script, IsToldTheTimeoutsAndIntervalsThatItHasNow) {
  const auto driver = agent("*) echo $OCF_RESKEY_CRM_meta_timeout $OCF_RESKEY_CRM_meta_interval >told-$1;;");
  timing_ = {.pending_ms = 900'000, .deadlock_ms = 40'000, .looks_alive_ms = 700, .is_alive_ms = 8'000};
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_GT(std::stoi(text_of(path("told-start"))), 600'000);
  EXPECT_LT(std::stoi(text_of(path("told-start"))), 900'001);
  EXPECT_EQ(driver->check(Check::LooksAlive, {}), Outcome{});
  EXPECT_EQ(text_of(path("told-monitor")), "40000 700\n");
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
  EXPECT_EQ(text_of(path("told-monitor")), "40000 8000\n");
  timing_.pending_ms = 1'200'000;
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_GT(std::stoi(text_of(path("told-stop"))), 900'000);
  EXPECT_LT(std::stoi(text_of(path("told-stop"))), 1'200'001);
}

TEST_F(Script, GetsItsCheckLevelOnlyInTheThoroughCheck) {
  const auto driver = agent("monitor) echo $OCF_CHECK_LEVEL >>levels;;", true, {{"OCF_CHECK_LEVEL", "20"}});
  ASSERT_EQ(driver->start({}), Outcome{});
  for (const Check check : {Check::LooksAlive, Check::IsAlive}) EXPECT_EQ(driver->check(check, {}), Outcome{});
  EXPECT_EQ(text_of(path("levels")), "0\n0\n20\n");
}

TEST_F(Script, SeesTheProcessesOfTheMachineOnlyIfItsLockLingers) {
  if (!processes::ControlGroup::make()) GTEST_SKIP() << "it takes cgroups of version 2";
  const std::string own = std::filesystem::read_symlink("/proc/self/ns/pid").string() + '\n';
  for (const bool lingers : {true, false}) {
    EXPECT_EQ(agent("start) readlink /proc/self/ns/pid >seen;;", lingers)->start({}), Outcome{});
    EXPECT_EQ(text_of(path("seen")) == own, lingers);
  }
}

TEST_F(Script, ThatRunsAlreadyIsStoppedFirst) {
  folder_.write("on", "");
  EXPECT_EQ(agent("")->start({}), Outcome{});
  EXPECT_EQ(actions(), "monitor stop start ");
}

TEST_F(Script, ThatIsNotInstalledFailsAndNeedsNoStop) {
  const auto driver = agent("*) echo 'ocf-exit-reason:no modprobe' >&2; echo bye; exit 5;;");
  EXPECT_TRUE(fails_with(driver->start({}), 2, "status 5 (not installed). It says \"no modprobe\". Its output is in"));
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_EQ(actions(), "monitor ");
}

TEST_F(Script, ThatIsMissingFailsAndNeedsNoStop) {
  const auto driver = drive({"agent/a", true, ScriptGrant{path("missing"), {}}});
  EXPECT_TRUE(fails_with(driver->start({}), 2, "cannot be run"));
  EXPECT_EQ(driver->terminate({}), Outcome{});
}

TEST_F(Script, FailsWithTheCodeThatFitsItsStatus) {
  const std::map<int, std::uint32_t> rows{{1, 31},   {2, 87},   {3, 120},  {4, 5},
                                          {6, 1610}, {7, 1062}, {8, 5023}, {99, 31}};
  const auto driver = agent("monitor) exit $(cat status);;");
  folder_.write("status", "7");
  ASSERT_EQ(driver->start({}), Outcome{});
  for (const auto& [status, code] : rows) {
    folder_.write("status", std::to_string(status));
    EXPECT_TRUE(fails_with(driver->check(Check::IsAlive, {}), code, "monitor\" ended with status"));
  }
  folder_.write("status", "190");
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
}

TEST_F(Script, WhoseStartHangsIsStoppedByTerminate) {
  const auto driver = agent("start) " + stubborn_child() + "sleep 600;;");
  std::stop_source source;
  auto start = std::async(std::launch::async, [&] { return driver->start(source.get_token()); });
  EXPECT_TRUE(appears("stubborn"));
  source.request_stop();
  EXPECT_TRUE(fails_with(start.get(), 1460, "timed out"));
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_EQ(actions(), "monitor start stop ");
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(Script, LeavesNoProcessThatItsStopForgets) {
  const auto driver = agent(stubborn_start());
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_TRUE(has_stubborn_child());
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(Script, ThatLingersIsNotTerminatedUntilItsStopSucceeds) {
  const auto driver = agent(stubborn_start() + "stop) [ -e mended ];;");
  ASSERT_EQ(driver->start({}), Outcome{});
  folder_.write("on", "");
  EXPECT_TRUE(fails_with(driver->stop({}), 31, "stop\""));
  EXPECT_TRUE(fails_with(driver->terminate({}), 31, "stop\""));
  EXPECT_FALSE(has_stubborn_child());
  folder_.write("mended", "");
  EXPECT_EQ(driver->terminate({}), Outcome{});
}

TEST_F(Script, WhoseFirstStartHasFailedIsForgivenAStopThatHangs) {
  const auto driver = new_agent("start) exit 1;; stop) sleep 600;;");
  ASSERT_TRUE(fails_with(driver->start({}), 31, "start\""));
  std::stop_source timed_out;
  timed_out.request_stop();
  EXPECT_TRUE(fails_with(driver->terminate(timed_out.get_token()), 0, "Its start had failed"));
}

TEST_F(Script, ThatWasSeenRunningAfterItsFailedStartIsNotForgivenLater) {
  const auto driver = new_agent("start) : >on; exit 1;; stop) exit 1;;");
  ASSERT_TRUE(fails_with(driver->start({}), 31, "start\""));
  EXPECT_TRUE(fails_with(driver->terminate({}), 31, "stop\""));
  std::filesystem::remove(path("on"));
  EXPECT_TRUE(fails_with(driver->terminate({}), 31, "stop\""));
}

TEST_F(Script, ThatAProbeHasFoundNeedsAStopEvenIfItIsNoLongerInstalled) {
  const auto driver = drive({"agent/a", true, ScriptGrant{.path = script("agent", "exit 5"), .was_found = true}});
  EXPECT_TRUE(fails_with(driver->start({}), 2, "monitor\""));
  EXPECT_TRUE(fails_with(driver->terminate({}), 2, "stop\""));
}

TEST_F(Script, BelievesRootOnceUnlessItSaysThatItRuns) {
  const auto driver = agent("stop) exit 1;; monitor) [ ! -e broken ];;");
  driver->confirm_stopped();
  EXPECT_NE(driver->terminate({}).status, Error::None);
  folder_.write("broken", "");
  EXPECT_NE(driver->terminate({}).status, Error::None);
  driver->confirm_stopped();
  EXPECT_TRUE(fails_with(driver->terminate({}), 0, "Root confirmed"));
}

TEST_F(Script, ThatEndsWithItsProcessesIsTerminatedThoughItsStopHangs) {
  grace_ms_ = 50;
  const auto driver = agent(stubborn_start() + "stop) sleep 600;;", false);
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(Script, ThatLingersLosesItsProcessesWhenItsStopHasTimedOut) {
  const auto driver = agent(stubborn_start() + "stop) : >stopping; sleep 600;;");
  ASSERT_EQ(driver->start({}), Outcome{});
  std::stop_source source;
  auto terminate = std::async(std::launch::async, [&] { return driver->terminate(source.get_token()); });
  EXPECT_TRUE(appears("stopping"));
  EXPECT_TRUE(has_stubborn_child());
  source.request_stop();
  EXPECT_EQ(terminate.get().status, Error::Timeout);
  EXPECT_TRUE(soon([&] { return !has_stubborn_child(); }));
}

// Its stop ends what its monitor sees, and then fails. The next one finds nothing.
constexpr char kStopsHalfway[] = "stop) [ -e on ] || exit 0; rm on; exit 1;;";

TEST_F(Script, IsNotStoppedByAStopThatFindsNothingAfterOneHasFailed) {
  const auto driver = agent(kStopsHalfway);
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_TRUE(fails_with(driver->stop({}), 31, "stop\""));
  EXPECT_TRUE(fails_with(driver->stop({}), 31, "proves nothing"));
  EXPECT_TRUE(fails_with(driver->terminate({}), 31, "proves nothing"));
}

TEST_F(Script, OwesItsFailedStopToTheNextRunnerUntilRootConfirmsIt) {
  std::unique_ptr<Driver> driver;
  in_lost_runner([&] {
    driver = agent("start) : >on; " + stubborn_child() + ";;" + kStopsHalfway);
    return driver->start({}) == Outcome{} && driver->stop({}) != Outcome{};
  });
  driver = agent(kStopsHalfway);
  EXPECT_TRUE(fails_with(driver->terminate({}), 31, "proves nothing"));
  driver->confirm_stopped();
  EXPECT_TRUE(fails_with(driver->terminate({}), 0, "Root confirmed"));
  EXPECT_EQ(agent(kStopsHalfway)->terminate({}), Outcome{});
}

TEST_F(Script, ThatIsKnownToOweAStopIsStoppedOnlyIfItReportsRunning) {
  agent("");
  const Grant owing{"agent/a", true, ScriptGrant{.path = path("agent"), .owes_stop = true}};
  EXPECT_TRUE(fails_with(drive(owing)->stop({}), 31, "proves nothing"));
  EXPECT_TRUE(processes_->probe(owing, 600'000, {}).owes_stop);
  EXPECT_FALSE(processes::AgentNotes(folder_.path() / "agents", "next boot", owing.lock).owes_stop());
  folder_.write("on", "");
  EXPECT_EQ(drive(owing)->stop({}), Outcome{});
  EXPECT_FALSE(processes_->probe(owing, 600'000, {}).owes_stop);
}

TEST_F(Script, EndsTheProcessesOfAnEarlierDriver) {
  if (!processes::ControlGroup::make()) GTEST_SKIP() << "it takes cgroups of version 2";
  const auto earlier = agent(stubborn_start());
  ASSERT_EQ(earlier->start({}), Outcome{});
  EXPECT_EQ(agent("")->terminate({}), Outcome{});
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(Script, WaitsForTheNamespaceOfAnEarlierRunner) {
  processes::Logs logs(folder_.path());
  processes::Output output(logs, "earlier");
  processes::Enclosure earlier(output, "");
  earlier.open({});
  processes::AgentNotes(folder_.path() / "agents", "", "agent/a:1").note_processes(earlier.trace());
  const auto driver = agent("");
  EXPECT_TRUE(fails_with(driver->terminate(processes::Patience(100, {}).token()), 1460, "has not exited"));
  EXPECT_TRUE(fails_with(processes_->write_off("agent/a:1"), 1460, "has not exited"));
  EXPECT_EQ(actions(), "");
  earlier.kill();
  EXPECT_EQ(driver->terminate({}), Outcome{});
}

TEST_F(Script, MountsForTheMachineAndANewRunnerUnmountsForAll) {
  std::filesystem::create_directory(path("disk"));
  const std::string cases =
      "start) mount -t tmpfs disk disk; : >disk/data\n" + stubborn_child() + ";; stop) umount disk;;";
  std::unique_ptr<Driver> driver;
  in_lost_runner([&] { return (driver = agent(cases))->start({}) == Outcome{}; });
  EXPECT_TRUE(std::filesystem::exists(path("disk/data")));

  const std::string reader = script("reader", "while [ -e disk/data ]; do : >seen; sleep 0.01; done; : >unmounted");
  const auto other = drive({.lock = "application/reader", .what = ApplicationGrant{{reader}, "/", "root"}});
  ASSERT_EQ(other->start({}), Outcome{});
  EXPECT_TRUE(appears("seen"));
  EXPECT_EQ(agent(cases)->terminate({}), Outcome{});
  EXPECT_FALSE(std::filesystem::exists(path("disk/data")));
  EXPECT_TRUE(appears("unmounted"));
}

class DebiansAgent : public DriverTest {
 protected:
  static constexpr const char* kFolder = "/usr/lib/ocf/resource.d/heartbeat/";

  void SetUp() override {
    if (!std::filesystem::exists(kFolder)) GTEST_SKIP() << "resource-agents is not installed";
    DriverTest::SetUp();
  }

  std::unique_ptr<Driver> named(const std::string& name, const Parameters& parameters, bool lingers = true) {
    return drive({"agent/" + name, lingers, ScriptGrant{kFolder + name, parameters}});
  }

  // `proof` is a command that succeeds while the resource runs.
  void expect_life(const std::string& name, const Parameters& parameters, const std::string& proof) {
    const auto driver = named(name, parameters);
    ASSERT_EQ(driver->start({}), Outcome{});
    EXPECT_EQ(std::system(proof.c_str()), 0);
    EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
    EXPECT_EQ(driver->stop({}), Outcome{});
    EXPECT_NE(std::system(proof.c_str()), 0);
  }
};

TEST_F(DebiansAgent, Dummy) { expect_life("Dummy", {}, "test -e /run/resource-agents/Dummy-agent-Dummy.state"); }

TEST_F(DebiansAgent, Symlink) {
  expect_life("symlink", {{"link", path("link")}, {"target", "/usr"}}, "test -L " + path("link"));
}

TEST_F(DebiansAgent, Route) {
  expect_life("Route", {{"destination", "192.0.2.0/24"}, {"device", "lo"}}, "grep -q 000200C0 /proc/net/route");
}

TEST_F(DebiansAgent, Anything) {
  expect_life("anything", {{"binfile", "/bin/sleep"}, {"cmdline_options", "600"}, {"pidfile", path("pid")}},
              "test -s " + path("pid"));
}

TEST_F(DebiansAgent, Nginx) {
  if (!std::filesystem::exists("/usr/sbin/nginx")) GTEST_SKIP() << "nginx is not installed";
  std::string settings =
      "pid " + path("pid") + ";\nerror_log " + path("errors") + ";\nevents {}\nhttp {\naccess_log off;\n";
  for (const std::string kind : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
    settings += kind + "_temp_path " + path(kind) + ";\n";
  settings += "server {\nlisten 127.0.0.1:8080;\nreturn 200;\n}\n}\n";
  expect_life("nginx", {{"configfile", folder_.write("nginx.conf", settings)}, {"options", "-e " + path("errors")}},
              "bash -c ': </dev/tcp/127.0.0.1/8080' 2>/dev/null");
}

TEST_F(DebiansAgent, ThatEndsWithItsProcessesHitsNoForeignProcessByAStalePidFile) {
  const auto bystander =
      drive({.lock = "application/b",
             .what = ApplicationGrant{{script("b", "echo $$ >new; mv new pid; exec sleep 600")}, "/", "root"}});
  ASSERT_EQ(bystander->start({}), Outcome{});
  ASSERT_TRUE(appears("pid"));
  folder_.write("own", std::to_string(::getpid()));
  for (const char* file : {"pid", "own"})
    EXPECT_EQ(named("anything", {{"binfile", "/bin/sleep"}, {"pidfile", path(file)}}, false)->terminate({}), Outcome{});
  EXPECT_EQ(bystander->check(Check::IsAlive, {}), Outcome{});
}

}  // namespace
}  // namespace clus::runner
