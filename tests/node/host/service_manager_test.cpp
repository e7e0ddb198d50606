#include "node/host/service_manager.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <cstdlib>

#include "base/descriptor.hpp"

namespace clus::node {
namespace {

TEST(ServiceManager, HearsWhatItIsToldAndChildrenDoNotLearnOfIt) {
  const Descriptor listener(::socket(AF_UNIX, SOCK_DGRAM, 0));
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(*listener, reinterpret_cast<sockaddr*>(&address), sizeof(sa_family_t)), 0);  // an abstract name
  ASSERT_EQ(::getsockname(*listener, reinterpret_cast<sockaddr*>(&address), &size), 0);
  ::setenv("NOTIFY_SOCKET", ('@' + std::string(address.sun_path + 1)).c_str(), 1);
  ::setenv("WATCHDOG_USEC", "60000000", 1);
  ::setenv("WATCHDOG_PID", std::to_string(::getpid()).c_str(), 1);

  const ServiceManager manager;
  manager.tell("READY=1");

  char heard[16] = {};
  EXPECT_EQ(::recv(*listener, heard, sizeof heard, MSG_DONTWAIT), 7);
  EXPECT_STREQ(heard, "READY=1");
  EXPECT_TRUE(manager.watchdog() == std::chrono::seconds(60));
  EXPECT_EQ(std::getenv("NOTIFY_SOCKET"), nullptr);
  EXPECT_FALSE(ServiceManager().listens());
}

TEST(ServiceManager, LeavesTheWatchdogOfAnotherProcessAlone) {
  ::setenv("NOTIFY_SOCKET", "@unused", 1);
  ::setenv("WATCHDOG_USEC", "60000000", 1);
  ::setenv("WATCHDOG_PID", std::to_string(::getpid() + 1).c_str(), 1);
  EXPECT_FALSE(ServiceManager().watchdog());
}

}  // namespace
}  // namespace clus::node
