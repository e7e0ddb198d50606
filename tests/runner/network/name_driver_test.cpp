#include "runner/network/name_driver.hpp"

#include <arpa/inet.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <csignal>

#include "../../files.hpp"
#include "listener.hpp"
#include "runner/network/dns_update.hpp"
#include "runner/network/file_calls.hpp"
#include "two_machines.hpp"

namespace clus::runner::network {
namespace {

std::string key_of(const std::string& name, const std::string& secret) {
  return "key " + name + " { algorithm hmac-sha256; secret \"" + secret + "\"; };\n";
}

TEST(Name, IsOnlineWithoutDns) {
  Listener listener;
  const auto driver = drive_name({.label = "web", .addresses = {ip("10.9.0.50")}}, listener.voice());
  EXPECT_EQ(driver->start({}), Outcome{});
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_EQ(listener.heard(), "");
}

class NameInDns : public TwoMachines {
 protected:
  void SetUp() override {
    for (const char* const program : {"/usr/sbin/named", "/usr/bin/nsupdate", "/usr/bin/dig"})
      if (::access(program, X_OK) != 0) GTEST_SKIP() << program << " is missing";
    TwoMachines::SetUp();
  }

  void TearDown() override {
    if (server_ > 0 && ::kill(server_, SIGKILL) == 0) ::waitpid(server_, nullptr, 0);
    TwoMachines::TearDown();
  }

  void start_server() {
    folder_.write("zone", "$TTL 60\n@ SOA ns root 1 60 60 60 60\n@ NS ns\nns A 127.0.0.1\nprinter A 10.9.0.7\n");
    const std::string log = folder_.write("log", "");
    const std::string settings = folder_.write(
        "named.conf", key_of("site", "c2l0ZQ==") + "controls {};\noptions { directory \"" + folder_.path().string() +
                          "\"; pid-file none; session-keyfile none; listen-on port 5300 { 127.0.0.1; };\n"
                          "listen-on-v6 { none; }; recursion no; dnssec-validation no; notify no; };\n"
                          "zone site.test { type primary; file \"zone\"; allow-update { key site; }; };\n");
    server_ = ::fork();
    if (server_ == 0) {
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      ::execl("/usr/sbin/named", "named", "-f", "-n", "1", "-L", log.c_str(), "-c", settings.c_str(), nullptr);
      ::_exit(127);
    }
    ASSERT_TRUE(eventually([&] { return output_of("cat " + log).find(" running\n") != std::string::npos; }));
  }

  static std::string records(const std::string& name, const std::string& type = "ANY") {
    return output_of("dig -r @127.0.0.1 -p 5300 +tcp +noall +answer " + name + ' ' + type +
                     " | cut -f 2- | xargs -L 1 | sort");
  }

  static std::uint32_t status_of(const NameGrant& name) { return to_win32(register_name(name, {}).status); }

  // Listens in the server's place, and answers nothing.
  static int open_silent_server() {
    const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const sockaddr_in address{AF_INET, htons(5300), {htonl(INADDR_LOOPBACK)}, {}};
    EXPECT_EQ(::bind(server, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    EXPECT_EQ(::listen(server, 1), 0);
    return server;
  }

  static bool becomes_readable(const Descriptor& socket) {
    pollfd waiting{*socket, POLLIN, 0};
    return ::poll(&waiting, 1, 30'000) == 1;
  }

  const test::Folder folder_;
  Listener listener_;
  NameGrant web_{"web",
                 {ip("10.9.0.50"), ip("fd09::50")},
                 300,
                 DnsServer{ip("127.0.0.1"), 5300, "site.test", folder_.write("key", key_of("site", "c2l0ZQ=="))},
                 "one"};
  pid_t server_ = 0;
};

TEST_F(NameInDns, IsRegisteredOnceTheServerAnswersAndStaysAfterAStop) {
  const auto driver = drive_name(web_, listener_.voice());
  ASSERT_EQ(driver->start({}), Outcome{});
  ASSERT_TRUE(eventually([&] { return listener_.heard() == "StatusDNS 1460"; })) << listener_.heard();
  start_server();
  ASSERT_TRUE(eventually([&] { return listener_.heard().ends_with("StatusDNS 0"); })) << listener_.heard();
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_EQ(records("web.site.test"), "300 IN A 10.9.0.50\n300 IN AAAA fd09::50\n300 IN TXT clusapi=one\n");
}

TEST_F(NameInDns, ChangesTheZoneOnlyWhenTheAddressesChange) {
  start_server();
  ASSERT_EQ(status_of(web_), 0U);
  const std::string serial = records("site.test", "SOA");
  ASSERT_EQ(status_of(web_), 0U);
  EXPECT_EQ(records("site.test", "SOA"), serial);
  web_.addresses = {ip("10.9.0.51")};
  web_.ttl_s = 20;
  ASSERT_EQ(status_of(web_), 0U);
  EXPECT_EQ(records("web.site.test"), "20 IN A 10.9.0.51\n20 IN TXT clusapi=one\n");
}

TEST_F(NameInDns, TakesNoForeignName) {
  start_server();
  ASSERT_EQ(status_of(web_), 0U);
  web_.owner = "two";
  EXPECT_EQ(status_of(web_), 9006U);
  web_.label = "printer";
  EXPECT_EQ(status_of(web_), 9006U);
  EXPECT_EQ(records("printer.site.test"), "60 IN A 10.9.0.7\n");
}

TEST_F(NameInDns, SaysWhyItIsNotRegistered) {
  start_server();
  const auto with = [&](const std::string& zone, const std::string& key_file) {
    web_.dns->zone = zone;
    web_.dns->key_file = key_file;
    return status_of(web_);
  };
  EXPECT_EQ(with("other.test", folder_ / "key"), 9009U);
  EXPECT_EQ(with("site.test\nsend", folder_ / "key"), 9560U);
  EXPECT_EQ(with("site.test", ""), 9005U);
  EXPECT_EQ(with("site.test", folder_.write("wrong", key_of("site", "d3Jvbmc="))), 9016U);
  EXPECT_EQ(with("site.test", folder_ / "missing"), 9017U);
  EXPECT_EQ(with("site.test.", folder_ / "key"), 0U);
}

TEST_F(NameInDns, EndsItsUpdateWithAStop) {
  const Descriptor server(checked(open_silent_server(), "socket"));
  const auto driver = drive_name(web_, listener_.voice());
  ASSERT_EQ(driver->start({}), Outcome{});
  ASSERT_TRUE(becomes_readable(server));
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1);
  EXPECT_EQ(listener_.heard(), "");
}

TEST_F(NameInDns, EndsItsUpdateWithTheRunner) {
  const Descriptor server(checked(open_silent_server(), "socket"));
  const pid_t runner = ::fork();
  if (runner == 0) ::_exit(status_of(web_) == 0);
  ASSERT_GT(runner, 0);
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  EXPECT_TRUE(becomes_readable(server));
  ::kill(runner, SIGKILL);
  ::waitpid(runner, nullptr, 0);
  int status = 0;
  EXPECT_GT(::wait(&status), 0);
  EXPECT_TRUE(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL) << status;
  ::prctl(PR_SET_CHILD_SUBREAPER, 0);
}

}  // namespace
}  // namespace clus::runner::network
