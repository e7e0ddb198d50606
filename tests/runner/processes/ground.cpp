#include "ground.hpp"

#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <sstream>

namespace clus::runner {
namespace {

constexpr std::chrono::seconds kLong(60);

bool isolate() {
  if (::unshare(CLONE_NEWNS | CLONE_NEWNET) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("run", "/run", "tmpfs", 0, "mode=755") != 0)
    return false;
  ifreq loopback{};
  std::string_view("lo").copy(loopback.ifr_name, IFNAMSIZ);
  loopback.ifr_flags = IFF_UP;
  return ::ioctl(*Descriptor(::socket(AF_INET, SOCK_DGRAM, 0)), SIOCSIFFLAGS, &loopback) == 0;
}

}  // namespace

std::string text_of(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return text.str();
}

bool soon(const std::function<bool()>& condition) {
  const auto last = std::chrono::steady_clock::now() + kLong;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > last) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return true;
}

testing::AssertionResult fails_with(const Outcome& outcome, std::uint32_t status, const std::string& words) {
  if (to_win32(outcome.status) == status && outcome.why.find(words) != std::string::npos)
    return testing::AssertionSuccess();
  return testing::AssertionFailure() << testing::PrintToString(outcome);
}

void DriverTest::SetUp() {
  static const bool is_isolated = isolate();
  if (!is_isolated) GTEST_SKIP() << "namespaces take root";
  ASSERT_EQ(::chmod(folder_.path().c_str(), 0777), 0);
  ASSERT_EQ(::mkfifo(path("held").c_str(), 0600), 0);
  held_ = Descriptor(::open(path("held").c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
}

std::unique_ptr<Driver> DriverTest::drive(const Grant& grant) {
  if (!processes_) processes_ = open_processes({folder_.path(), folder_.path()}, grace_ms_);
  return processes_->drive(
      grant, {.fails = [this](const Outcome& outcome) { voiced_.set_value(outcome); }, .finds = {}}, timing_);
}

Outcome DriverTest::failure() { return heard_.wait_for(kLong) == std::future_status::ready ? heard_.get() : Outcome{}; }

std::string DriverTest::script(const std::string& name, const std::string& lines) const {
  std::string file = folder_.write(name, "#!/bin/sh\ncd " + folder_.path().string() + '\n' + lines + '\n');
  ::chmod(file.c_str(), 0755);
  return file;
}

bool DriverTest::appears(const std::string& name) const {
  return soon([&] { return std::filesystem::exists(path(name)); });
}

std::string DriverTest::stubborn_child() const {
  return "(setsid setpriv --reuid 65534 sh -c 'trap \"\" TERM; : >stubborn; exec sleep 600' 7>held &)\n"
         "until [ -e stubborn ]; do sleep 0.01; done\n";
}

bool DriverTest::has_stubborn_child() const {
  char nothing = 0;
  return ::read(*held_, &nothing, 1) != 0;
}

pid_t DriverTest::run_in_runner(const std::function<bool()>& work) {
  EXPECT_FALSE(processes_) << "its threads would be missing in the child";
  const pid_t runner = ::fork();
  if (runner == 0) {
    if (work()) ::raise(SIGSTOP);
    ::_exit(1);
  }
  int status = 0;
  ::waitpid(runner, &status, WUNTRACED);
  return WIFSTOPPED(status) ? runner : 0;
}

void DriverTest::in_lost_runner(const std::function<bool()>& work) {
  const pid_t runner = run_in_runner(work);
  ASSERT_NE(runner, 0);
  ::kill(runner, SIGKILL);
  ::waitpid(runner, nullptr, 0);
}

void DriverTest::in_killed_runner(const std::function<bool()>& work) {
  const pid_t runner = run_in_runner(work);
  ASSERT_NE(runner, 0);
  for (const auto& process : std::filesystem::directory_iterator("/proc"))
    if (text_of(process.path() / "status").find("\nPPid:\t" + std::to_string(runner) + '\n') != std::string::npos)
      ::kill(std::stoi(process.path().filename()), SIGSTOP);
  EXPECT_TRUE(has_stubborn_child());
  ::kill(runner, SIGKILL);
  ::waitpid(runner, nullptr, 0);
  EXPECT_TRUE(soon([&] { return !has_stubborn_child(); }));
}

}  // namespace clus::runner
