#include "runner/checks/checked_driver.hpp"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <thread>

#include "base/descriptor.hpp"
#include "runner/checks/probe.hpp"

namespace clus::runner {
namespace {

using namespace std::chrono_literals;

std::string parsed(const std::string& url) {
  const auto check = HealthCheck::parse(url);
  return check ? ip_text(check->address) + ' ' + std::to_string(check->port) + ' ' + check->path : "wrong";
}

TEST(HealthCheckPatience, IsTenSecondsUnlessIsAliveIsPolledMoreOften) {
  for (const auto& [interval_s, patience_s] : {std::pair(0, 10), {1, 5}, {7, 7}, {60, 10}})
    EXPECT_EQ(patience_of_check(std::chrono::seconds(interval_s)), std::chrono::seconds(patience_s));
}

TEST(HealthCheckUrl, HasANumericAddressAndAPort) {
  EXPECT_EQ(parsed("http://localhost"), "127.0.0.1 80 /");
  EXPECT_EQ(parsed("http://10.0.0.5:8080/a?b=c:d"), "10.0.0.5 8080 /a?b=c:d");
  EXPECT_EQ(parsed("http://[::1]/"), "::1 80 /");
  EXPECT_EQ(parsed("tcp://[fd00::1]:5432"), "fd00::1 5432 ");
  for (const char* url :
       {"", "localhost:80", "https://localhost/", "http://web/", "http://", "tcp://localhost", "tcp://localhost:1/",
        "http://localhost:0", "http://localhost:65536", "http://localhost:", "http://::1:80/", "http://[127.0.0.1]/",
        "http://a@localhost/", "http://localhost/a b", "http://localhost/\r\nA:b"})
    EXPECT_EQ(parsed(url), "wrong") << url;
}

struct Service final : Driver {
  Service(const Outcome& of_test, std::chrono::seconds of_check) : state(of_test), delay(of_check) {}
  Outcome start(std::stop_token /*token*/) override { return {}; }
  Outcome check(Check /*check*/, std::stop_token /*token*/) override {
    std::this_thread::sleep_for(delay);
    return state;
  }
  Outcome stop(std::stop_token /*token*/) override { return {Error::Busy}; }
  Outcome terminate(std::stop_token /*token*/) override { return {Error::Timeout}; }
  const Outcome& state;
  const std::chrono::seconds delay;
};

// Its port of loopback refuses connections until it listens.
class CheckedService : public testing::Test {
 protected:
  CheckedService() {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    EXPECT_EQ(::bind(*socket_, reinterpret_cast<sockaddr*>(&address), size), 0);
    ::getsockname(*socket_, reinterpret_cast<sockaddr*>(&address), &size);
    host = "localhost:" + std::to_string(ntohs(address.sin_port));
  }

  void listen() const { ::listen(*socket_, 100); }

  void answer(const std::string& text) {
    const Descriptor client(::accept(*socket_, nullptr, nullptr));
    std::array<char, 1'000> bytes{};
    request.assign(bytes.data(), static_cast<std::size_t>(::recv(*client, bytes.data(), bytes.size(), 0)));
    ::send(*client, text.data(), text.size(), MSG_NOSIGNAL);
  }

  std::string verdict_on(const std::string& text) {
    listen();
    const std::jthread server([&] { answer(text); });
    return probe_service(*HealthCheck::parse("http://" + host + "/well"), std::chrono::steady_clock::now() + 10min, {});
  }

  std::unique_ptr<Driver> driver(const std::string& scheme, std::chrono::milliseconds patience) {
    return with_health_check(std::make_unique<Service>(state, delay), HealthCheck::parse(scheme + "://" + host),
                             patience);
  }

  std::string host, request;
  Outcome state;
  std::chrono::seconds delay{};

 private:
  const Descriptor socket_{::socket(AF_INET, SOCK_STREAM, 0)};
};

TEST_F(CheckedService, IsWellWithAStatusFrom200To399) {
  EXPECT_EQ(verdict_on("HTTP/1.1 200 OK\r\n\r\n"), "");
  EXPECT_TRUE(request.starts_with("GET /well HTTP/1.1\r\nHost: " + host + "\r\n")) << request;
  EXPECT_TRUE(request.ends_with("\r\nConnection: close\r\n\r\n")) << request;
  const std::string hints = "HTTP/1.1 103 Early Hints\r\nLink: " + std::string(5'000, 'a') + "\r\n\r\n";
  EXPECT_EQ(verdict_on(hints + hints + "HTTP/1.1 200 OK\r\n\r\n"), "");
  EXPECT_EQ(verdict_on(hints + "HTTP/1.1 500 No\r\n\r\n"), "the response has status 500");
  EXPECT_EQ(verdict_on("HTTP/1.1 100 Continue\r\n"), "the response has status 100");
  EXPECT_EQ(verdict_on("HTTP/1.0 302 Found\r\nLocation: /other\r\n\r\n"), "");
  EXPECT_EQ(verdict_on("HTTP/1.1 503 Busy\r\n\r\n"), "the response has status 503");
  EXPECT_EQ(verdict_on("SSH-2.0-OpenSSH_9\r\n"), "the response is not HTTP");
  EXPECT_EQ(verdict_on(""), "the response is not HTTP");
}

TEST_F(CheckedService, ThatHangsPassesOnlyTheTcpCheck) {
  EXPECT_NE(driver("tcp", 300ms)->check(Check::LooksAlive, {}).why.find("cannot connect"), std::string::npos);
  listen();
  EXPECT_EQ(driver("tcp", 10min)->check(Check::LooksAlive, {}), Outcome{});
  EXPECT_EQ(to_win32(driver("http", 300ms)->check(Check::LooksAlive, {}).status), 1053U);
}

TEST_F(CheckedService, OutlastsABadAnswer) {
  listen();
  const std::jthread server([&] {
    answer("HTTP/1.1 503 Busy\r\n\r\n");
    answer("HTTP/1.1 200 OK\r\n\r\n");
  });
  EXPECT_EQ(driver("http", 10min)->check(Check::IsAlive, {}), Outcome{});
}

TEST_F(CheckedService, IsNotBlamedForASlowServiceManager) {
  listen();
  delay = 3s;
  EXPECT_EQ(driver("tcp", delay)->check(Check::LooksAlive, {}), Outcome{});
}

TEST_F(CheckedService, StartsWhenItListensHoweverLate) {
  const std::jthread server([&] {
    std::this_thread::sleep_for(1s);
    listen();
  });
  EXPECT_EQ(driver("tcp", 300ms)->start({}), Outcome{});
}

TEST_F(CheckedService, IsNotAwaitedWhenItHasEndedOrTheCallIsCancelled) {
  listen();
  std::stop_source source;
  source.request_stop();
  EXPECT_NE(driver("http", 10min)->start(source.get_token()).status, Error::None);
  state = {Error::FileNotFound, "It has ended."};
  EXPECT_EQ(driver("http", 10min)->start({}), state);
  EXPECT_EQ(driver("http", 10min)->stop({}).status, Error::Busy);
  EXPECT_EQ(driver("http", 10min)->terminate({}).status, Error::Timeout);
}

TEST_F(CheckedService, ThatNeverPassesFailsItsStartAfterTheTimeForItsFirstCheck) {
  const auto limited =
      with_health_check(std::make_unique<Service>(state, delay), HealthCheck::parse("tcp://" + host), 300ms, 1ms);
  EXPECT_NE(limited->start({}).why.find("set the PendingTimeout"), std::string::npos);
}

}  // namespace
}  // namespace clus::runner
