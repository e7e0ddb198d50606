#include <linux/capability.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "ground.hpp"

namespace clus::runner {
namespace {

class Application : public DriverTest {
 protected:
  std::unique_ptr<Driver> of(const ApplicationGrant& grant) { return drive({.lock = "application/a", .what = grant}); }
  std::unique_ptr<Driver> running(const std::string& lines) { return of({{script("app", lines)}, "/", "root"}); }

  // Returns what a program prints.
  std::string printed_by(const ApplicationGrant& grant) {
    auto driver = of(grant);
    if (driver->start({}) == Outcome{}) failure();
    EXPECT_EQ(driver->terminate({}), Outcome{});
    driver.reset();
    processes_.reset();
    const std::string log = text_of(path("application-a.log"));
    const std::size_t first = log.find('\n') + 1;
    return log.substr(first, log.rfind("--- ") - first);
  }
};

TEST_F(Application, GetsItsArgumentsWithoutAShell) {
  EXPECT_EQ(printed_by({{"/usr/bin/printf", "[%s]\n", "a b", "$HOME;*", ""}, "/", "root"}), "[a b]\n[$HOME;*]\n[]\n");
}

TEST_F(Application, RunsAsItsUserInItsDirectoryWithItsHostName) {
  const std::string before = text_of("/proc/sys/kernel/hostname");
  EXPECT_EQ(
      printed_by({{"/bin/sh", "-c", "id -un; id -G; echo $HOME; pwd; uname -n >/dev/stdout"}, "/usr", "nobody", "web"}),
      "nobody\n65534\n/nonexistent\n/usr\nweb\n");
  EXPECT_EQ(text_of("/proc/sys/kernel/hostname"), before);
}

TEST_F(Application, InheritsNoSignals) {
  sigset_t blocked, before;
  ::sigfillset(&blocked);
  ::pthread_sigmask(SIG_BLOCK, &blocked, &before);
  const auto handler = ::signal(SIGPIPE, SIG_IGN);
  EXPECT_EQ(printed_by({{"/bin/grep", "-E", "^Sig(Blk|Ign)", "/proc/self/status"}, "/", "root"}),
            "SigBlk:\t0000000000000000\nSigIgn:\t0000000000000000\n");
  ::signal(SIGPIPE, handler);
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

TEST_F(Application, InheritsNoVariableUmaskOrDescriptor) {
  ::setenv("OF_THE_RUNNER", "1", 1);
  const mode_t before = ::umask(077);
  const Descriptor open(::dup(0));
  EXPECT_EQ(printed_by({{"/bin/sh", "-c", "echo \"[$OF_THE_RUNNER]\"; umask; ls /proc/$$/fd; :"}, "/", "root"}),
            "[]\n0022\n0\n1\n2\n");
  ::umask(before);
}

// In a new process, because the first runner of a process notes the usual limit.
TEST_F(Application, RunsInGreaterNumberThanTheUsualLimitOfFilesPermitsAndGetsThatLimit) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  const auto run_many = [this] {
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    limit.rlim_cur = 64;
    ::setrlimit(RLIMIT_NOFILE, &limit);
    std::vector<std::unique_ptr<Driver>> drivers;
    const ApplicationGrant grant{{script("app", "ulimit -n >new.$$; mv new.$$ limit; exec sleep 600")}, "/", "root"};
    for (int count = 0; count < 20; ++count)
      if (drivers.emplace_back(of(grant))->start({}) != Outcome{}) return 1;
    const bool has_usual_limit = appears("limit") && text_of(path("limit")) == "64\n";
    drivers.clear();
    processes_.reset();  // whose thread may still write the log
    std::filesystem::remove_all(folder_.path());
    return has_usual_limit ? 0 : 2;
  };
  EXPECT_EXIT(::_exit(run_many()), testing::ExitedWithCode(0), "");
}

TEST_F(Application, OutlivesTheThreadThatStartsIt) {
  const auto driver = running("until [ -e go ]; do sleep 0.01; done; : >alive; sleep 600");
  std::thread([&] { EXPECT_EQ(driver->start({}), Outcome{}); }).join();
  folder_.write("go", "");
  EXPECT_TRUE(appears("alive"));
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
}

TEST_F(Application, FailsWithItsStatusAndLastWordsAndTakesItsChildrenAlong) {
  const auto driver =
      running(stubborn_child() + "until [ -e go ]; do sleep 0.01; done; echo one; echo 'no disk' >&2; echo; exit 3");
  ASSERT_EQ(driver->start({}), Outcome{});
  folder_.write("go", "");
  const Outcome outcome = failure();
  EXPECT_TRUE(fails_with(outcome, 1067, "status 3. Its last output was \"no disk\". Its output is in " + path("")));
  EXPECT_EQ(driver->check(Check::LooksAlive, {}), outcome);
  EXPECT_TRUE(soon([&] { return !has_stubborn_child(); }));
}

TEST_F(Application, FailsWithItsSignal) {
  const auto driver = running("until [ -e go ]; do sleep 0.01; done; kill -USR1 $$");
  ASSERT_EQ(driver->start({}), Outcome{});
  folder_.write("go", "");
  EXPECT_TRUE(fails_with(failure(), 1067, "(SIGUSR1)"));
}

TEST_F(Application, ThatCannotBeRunFailsItsStart) {
  const std::string text = folder_.write("text", "echo\n"), unmarked = folder_.write("unmarked", "#!/bin/sh\n");
  ::chmod(text.c_str(), 0755);
  const std::tuple<ApplicationGrant, std::uint32_t, const char*> rows[] = {
      {{{path("missing")}, "/", "root"}, 2, "missing cannot be run"},
      {{{unmarked}, "/", "root"}, 5, "unmarked cannot be run"},
      {{{text}, "/", "root"}, 193, "#!"},
      {{{"/bin/true"}, path("nowhere"), "root"}, 267, "nowhere cannot be entered"},
      {{{"/bin/true"}, "/", "no-such-user"}, 1332, "no-such-user"},
      {{{"/bin/true", std::string("a\0b", 3)}, "/", "root"}, 87, "null character"},
      {{{}, "/", "root"}, 87, "empty"}};
  for (const auto& [grant, status, words] : rows) {
    const auto driver = of(grant);
    EXPECT_TRUE(fails_with(driver->start({}), status, words));
    EXPECT_EQ(driver->terminate({}), Outcome{});
  }
}

TEST_F(Application, DoesNotStartWhereNamespacesAreRefused) {
  const auto driver = running(": >ran");
  std::thread([&] {
    __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
    std::array<__user_cap_data_struct, 2> rights{};
    ASSERT_EQ(::syscall(SYS_capget, &header, rights.data()), 0);
    rights[0].effective &= ~(1U << CAP_SYS_ADMIN);
    ASSERT_EQ(::syscall(SYS_capset, &header, rights.data()), 0);
    EXPECT_TRUE(fails_with(driver->start({}), 50, "CAP_SYS_ADMIN"));
  }).join();
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_FALSE(std::filesystem::exists(path("ran")));
}

TEST_F(Application, IsStoppedBySigtermAndLeavesNothing) {
  const auto driver =
      running("trap 'sleep 0.05; : >clean; exit' TERM\n" + stubborn_child() + "while :; do sleep 0.01; done");
  ASSERT_EQ(driver->start({}), Outcome{});
  ASSERT_TRUE(appears("stubborn"));
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_TRUE(std::filesystem::exists(path("clean")));
  EXPECT_FALSE(has_stubborn_child());
  EXPECT_EQ(heard_.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
}

TEST_F(Application, ThatIgnoresSigtermEndsByTerminate) {
  const auto driver = running("trap '' TERM\n" + stubborn_child() + "sleep 600");
  ASSERT_EQ(driver->start({}), Outcome{});
  ASSERT_TRUE(appears("stubborn"));
  EXPECT_TRUE(fails_with(driver->stop(processes::Patience(30, {}).token()), 1460, "SIGTERM"));
  EXPECT_TRUE(has_stubborn_child());
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_FALSE(has_stubborn_child());
}

TEST_F(Application, EndsWithARunnerThatIsKilledWhileItAndItsChildrenAreStopped) {
  std::unique_ptr<Driver> driver;
  in_killed_runner([&] {
    driver = running(stubborn_child() + "sleep 600");
    return driver->start({}) == Outcome{} && appears("stubborn");
  });
}

TEST_F(Application, MayPrintWithoutEnd) {
  const auto driver = running("yes | head -c 30000000; echo the end; sleep 600");
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_TRUE(soon([&] { return text_of(path("application-a.log")).ends_with("the end\n"); }));
}

}  // namespace
}  // namespace clus::runner
