#include "net/http_connection.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <thread>

#include "../files.hpp"
#include "../loopback.hpp"
#include "base/cause.hpp"
#include "site.hpp"

namespace clus::net {
namespace {

using test::soon;

Deadline now() { return Clock::now(); }

// The other side, played by the test itself: what is sent to it waits until it is read.
class HttpConnectionTest : public testing::Test {
 protected:
  HttpConnectionTest() { ::listen(listener_, 4); }
  ~HttpConnectionTest() override {
    hang_up();
    ::close(listener_);
  }

  void connect_and_post(const std::string& body = "{}") {
    ASSERT_TRUE(connection_.connect(soon()));
    ASSERT_TRUE(connection_.post("/path", {{"Name", "value"}}, body, soon()));
    if (peer_ < 0) peer_ = ::accept(listener_, nullptr, nullptr);
  }
  std::string read_request() const {
    std::string text;
    for (char byte = 0; !text.ends_with("{}") && ::recv(peer_, &byte, 1, 0) == 1;) text += byte;
    return text;
  }
  void say(std::string_view text) const {
    EXPECT_EQ(::send(peer_, text.data(), text.size(), MSG_NOSIGNAL), static_cast<ssize_t>(text.size()));
  }
  void hang_up() {
    if (peer_ >= 0) ::close(peer_);
    peer_ = -1;
  }

  std::uint16_t port_ = 0;
  const int listener_ = clus::test::loopback_socket(port_);
  int peer_ = -1;
  HttpConnection connection_{{"127.0.0.1", port_}};
};

constexpr std::string_view kInParts = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

TEST_F(HttpConnectionTest, stays_open_for_the_next_request) {
  for (const std::string body : {"one", "two"}) {
    connect_and_post();
    const std::string request = read_request();
    EXPECT_TRUE(request.starts_with("POST /path HTTP/1.1\r\n")) << request;
    EXPECT_NE(request.find("Name: value\r\n"), std::string::npos) << request;
    say("HTTP/1.1 404 Not Found\r\nContent-Length: 3\r\n\r\n" + body);
    const auto answer = connection_.answer(soon());
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->status, 404u);
    EXPECT_EQ(answer->body, body);
    EXPECT_TRUE(connection_.connected());
  }
}

TEST_F(HttpConnectionTest, waits_again_for_an_answer_that_was_late) {
  connect_and_post();
  EXPECT_EQ(connection_.answer(now()).error(), Error::WaitTimeout);
  say("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nla");
  EXPECT_EQ(connection_.answer(now()).error(), Error::WaitTimeout);
  say("te");
  EXPECT_EQ(connection_.answer(soon())->body, "late");
}

TEST_F(HttpConnectionTest, reads_an_answer_whose_head_comes_without_its_body) {
  connect_and_post();
  say("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n");
  EXPECT_EQ(connection_.answer(Clock::now() + std::chrono::milliseconds(20)).error(), Error::WaitTimeout);
  say("body");
  const auto answer = connection_.answer(soon());
  ASSERT_TRUE(answer);
  EXPECT_EQ(answer->body, "body");
}

TEST_F(HttpConnectionTest, gives_each_line_before_the_next_one_begins) {
  connect_and_post();
  say(kInParts);
  for (const std::string line : {"first", "other"}) {
    say("6\r\n" + line + "\n\r\n");
    const auto found = connection_.line(soon());
    ASSERT_TRUE(found);
    EXPECT_EQ(*found, line);
  }
  say("3\r\na\nb\r\n2\r\nc\n\r\n0\r\n\r\n");
  EXPECT_EQ(*connection_.line(soon()), "a");
  EXPECT_EQ(*connection_.line(soon()), "bc");
  EXPECT_EQ(connection_.line(soon()).error(), Error::NoMoreItems);
}

TEST_F(HttpConnectionTest, can_be_woken_while_it_waits_for_a_line_and_goes_on) {
  connect_and_post();
  std::thread waker([this] { connection_.wake(); });
  EXPECT_EQ(connection_.line(soon()).error(), Error::WaitTimeout);
  waker.join();
  say(kInParts);
  say("2\r\na\n\r\n");
  EXPECT_EQ(*connection_.line(soon()), "a");
}

TEST_F(HttpConnectionTest, that_was_cut_is_opened_again) {
  connect_and_post();
  say("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nha");
  hang_up();
  EXPECT_EQ(connection_.answer(soon()).error(), Error::ReadFault);
  EXPECT_FALSE(connection_.connected());
  connect_and_post();
  say("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
  EXPECT_TRUE(connection_.answer(soon()));
}

TEST_F(HttpConnectionTest, to_something_else_than_http_fails) {
  connect_and_post();
  say("220 mail.example ESMTP\r\n");
  EXPECT_EQ(connection_.answer(soon()).error(), Error::ReadFault);
  EXPECT_EQ(connection_.line(soon()).error(), Error::ReadFault);
}

TEST_F(HttpConnectionTest, gives_up_a_request_that_is_not_read) {
  ASSERT_TRUE(connection_.connect(soon()));
  EXPECT_EQ(
      connection_.post("/", {}, std::string(64u << 20, 'x'), Clock::now() + std::chrono::milliseconds(50)).error(),
      Error::WaitTimeout);
  EXPECT_FALSE(connection_.connected());
}

TEST_F(HttpConnectionTest, to_nobody_fails) {
  std::uint16_t port = 0;
  const int unheard = clus::test::loopback_socket(port);  // bound, and not listening
  HttpConnection connection({"127.0.0.1", port});
  EXPECT_EQ(connection.connect(soon()).error(), Error::HostNodeNotAvailable);
  EXPECT_EQ(connection.post("/", {}, "{}", soon()).error(), Error::ReadFault);
  ::close(unheard);
}

TEST(UnixConnectionTest, says_who_it_asks_and_why_it_cannot) {
  const clus::test::Folder folder;
  const std::string path = clus::test::utf8(folder / "socket");
  HttpConnection connection({.socket = path});
  EXPECT_EQ(connection.connect(soon()).error(), Error::HostNodeNotAvailable);
  cause::end_call(Error::HostNodeNotAvailable);
  EXPECT_NE(cause::of_last_failure().find(path), std::string_view::npos);
  EXPECT_EQ(HttpConnection({.socket = std::string(200, 'x')}).connect(soon()).error(), Error::PathTooLong);

  sockaddr_un name{};
  name.sun_family = AF_UNIX;
  path.copy(name.sun_path, sizeof name.sun_path - 1);
  const int listener = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  ASSERT_EQ(::bind(listener, reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
  ASSERT_EQ(::listen(listener, 1), 0);
  ASSERT_TRUE(connection.connect(soon()));
  const int peer = ::accept(listener, nullptr, nullptr);
  constexpr std::string_view kAnswer = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}";
  ::send(peer, kAnswer.data(), kAnswer.size(), MSG_NOSIGNAL);
  ASSERT_TRUE(connection.post("/", {}, "{}", soon()));
  EXPECT_EQ(connection.answer(soon())->body, "{}");
  ::close(peer);
  ::close(listener);
}

}  // namespace
}  // namespace clus::net
