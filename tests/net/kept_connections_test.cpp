#include "net/kept_connections.hpp"

#include <gtest/gtest.h>

#include <optional>

#include "http/http_server.hpp"
#include "site.hpp"

namespace clus::net {
namespace {

// Answers with the body and the time at which its connection began. /late is answered when the next request comes.
class Echo {
 public:
  explicit Echo(std::uint16_t port = 0) : port_(*server_.listen({"127.0.0.1", port, test::tls(test::machine())})) {}

  std::uint16_t port() const { return port_; }

 private:
  void serve(const Request& request, Reply reply) {
    const std::lock_guard lock(mutex_);
    if (late_) late_->answer(200, "late");
    late_.reset();
    if (request.target == "/late")
      late_.emplace(std::move(reply));
    else
      reply.answer(200,
                   request.body + " from " + std::to_string(request.caller->peer().since.time_since_epoch().count()));
  }

  std::mutex mutex_;
  std::optional<Reply> late_;
  HttpServer server_{[this](const Request& request, Reply reply) { serve(request, std::move(reply)); }};
  const std::uint16_t port_;
};

class KeptConnectionsTest : public testing::Test {
 protected:
  Address address_of(const Echo& echo) const { return {"127.0.0.1", echo.port(), tls_}; }

  std::string ask(KeptConnections& connections, const Echo& echo) const {
    const auto answer = connections.ask(address_of(echo), "/", "hello", test::soon());
    EXPECT_TRUE(answer && answer->body.starts_with("hello from "));
    return answer ? answer->body : "";
  }

  const std::shared_ptr<const Tls> tls_ = test::tls(test::machine());
  KeptConnections kept_{std::chrono::hours(1)};
};

TEST_F(KeptConnectionsTest, each_server_is_asked_over_one_connection) {
  const Echo one, other;
  const std::string first = ask(kept_, one), second = ask(kept_, other);
  EXPECT_EQ(ask(kept_, one), first);
  EXPECT_EQ(ask(kept_, other), second);
}

TEST_F(KeptConnectionsTest, a_server_that_was_started_anew_answers_the_first_request) {
  std::optional<Echo> echo(std::in_place);
  ask(kept_, *echo);
  const std::uint16_t port = echo->port();
  echo.emplace(port);
  ask(kept_, *echo);
}

TEST_F(KeptConnectionsTest, a_server_that_has_gone_is_not_available) {
  std::optional<Echo> echo(std::in_place);
  const Address address = address_of(*echo);
  ask(kept_, *echo);
  echo.reset();
  EXPECT_EQ(kept_.ask(address, "/", "hello", test::soon()).error(), Error::HostNodeNotAvailable);
}

TEST_F(KeptConnectionsTest, a_late_answer_is_not_taken_for_the_next) {
  const Echo echo;
  const std::string first = ask(kept_, echo);
  const Deadline shortly = Clock::now() + std::chrono::milliseconds(20);
  EXPECT_EQ(kept_.ask(address_of(echo), "/late", "{}", shortly).error(), Error::WaitTimeout);
  EXPECT_NE(ask(kept_, echo), first);
}

TEST_F(KeptConnectionsTest, an_old_connection_is_replaced) {
  const Echo echo;
  KeptConnections brief(Clock::duration::zero());
  const std::string first = ask(brief, echo);
  EXPECT_NE(ask(brief, echo), first);
}

}  // namespace
}  // namespace clus::net
