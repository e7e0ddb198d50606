#include "two_machines.hpp"

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <thread>

namespace clus::runner {
namespace {

int open_namespace() { return ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC); }

void enter(int space) {
  if (::setns(space, CLONE_NEWNET) != 0) std::abort();  // nothing may go on in the wrong network
}

std::string plug_in(const std::string& number) {
  return "link set lo up\nlink set eth0 address 02:00:00:00:00:0" + number + " up\naddress add 10.9.0." + number +
         "/24 dev eth0\naddress add fd09::" + number + "/64 dev eth0 nodad";
}

}  // namespace

bool eventually(const std::function<bool()>& holds) {
  const auto limit = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  while (!holds()) {
    if (std::chrono::steady_clock::now() > limit) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return true;
}

std::string output_of(const std::string& command) {
  FILE* const pipe = ::popen(("PATH=$PATH:/usr/sbin:/sbin\n" + command).c_str(), "re");
  std::string output;
  for (int letter = 0; pipe && (letter = std::fgetc(pipe)) != EOF;) output += static_cast<char>(letter);
  EXPECT_TRUE(pipe && ::pclose(pipe) == 0) << command << '\n' << output;
  return output;
}

void TwoMachines::SetUp() {
  home_ = open_namespace();
  if (::unshare(CLONE_NEWNET) != 0) GTEST_SKIP() << "network namespaces take root";
  peer_ = open_namespace();
  ASSERT_EQ(::unshare(CLONE_NEWNET), 0);
  here_ = open_namespace();
  // The kernel tells at once of the carrier of a cable whose ends have different indexes.
  here("link add eth0 index 7 type veth peer name eth0 index 8 netns /proc/" + std::to_string(::getpid()) + "/fd/" +
       std::to_string(peer_) + '\n' + plug_in("1"));
  peer(plug_in("2"));
  const auto is_up = [](const std::string& link) { return link.find("state UP") != std::string::npos; };
  ASSERT_TRUE(eventually([&] { return is_up(here("link show eth0")) && is_up(peer("link show eth0")); }));
}

void TwoMachines::TearDown() {
  if (peer_ >= 0) enter(home_);
  for (const int space : {home_, here_, peer_}) ::close(space);
}

std::string TwoMachines::here(const std::string& commands) {
  return output_of("ip -batch - <<END\n" + commands + "\nEND");
}

std::string TwoMachines::peer(const std::string& commands) const {
  std::string output;
  on_peer([&] { output = here(commands); });
  return output;
}

void TwoMachines::on_peer(const std::function<void()>& act) const {
  enter(peer_);
  act();
  enter(here_);
}

}  // namespace clus::runner
