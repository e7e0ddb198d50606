#include "http/http_server.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <future>

#include "../../files.hpp"
#include "../../loopback.hpp"
#include "../../time_enough.hpp"
#include "../site.hpp"

namespace clus::net {
namespace {

using std::chrono::milliseconds;
using test::soon;

// What a handler tells the test.
template <class T>
class Told {
 public:
  void tell(T value) { promise_.set_value(std::move(value)); }
  T wait() {
    auto future = promise_.get_future();
    if (future.wait_until(soon()) != std::future_status::ready) throw std::runtime_error("nothing was told");
    return future.get();
  }

 private:
  std::promise<T> promise_;
};

class HttpServerTest : public testing::Test {
 protected:
  void serve(HttpServer::Handler handler, const Limits& limits = {}) {
    server_ = std::make_unique<HttpServer>(std::move(handler), limits);
    ASSERT_TRUE(server_->listen(here_));
  }

  std::unique_ptr<HttpConnection> connect() const {
    auto connection = std::make_unique<HttpConnection>(here_);
    EXPECT_TRUE(connection->connect(soon()));
    return connection;
  }
  // Sends a request, and returns the connection.
  std::unique_ptr<HttpConnection> post(const std::string& target, const std::string& body = "{}") const {
    auto connection = connect();
    EXPECT_TRUE(connection->post(target, {}, body, soon()));
    return connection;
  }
  unsigned status(const std::string& target = "/", const std::string& body = "{}") const {
    const auto answer = post(target, body)->answer(soon());
    return answer ? answer->status : 0;
  }

  // A client that says what no HttpConnection would, and reads until the server ends the connection.
  std::string say(const std::string& text) const {
    const int socket = open_socket();
    EXPECT_EQ(::send(socket, text.data(), text.size(), MSG_NOSIGNAL), static_cast<ssize_t>(text.size()));
    std::string answer;
    for (char byte = 0; ::recv(socket, &byte, 1, 0) == 1;) answer += byte;
    ::close(socket);
    return answer;
  }
  int open_socket() const {
    const int socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_un name{};
    name.sun_family = AF_UNIX;
    here_.socket.copy(name.sun_path, sizeof name.sun_path - 1);
    EXPECT_EQ(::connect(socket, reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
    return socket;
  }

  const clus::test::Folder folder_;
  const Address here_{.socket = clus::test::utf8(folder_ / "node.sock")};
  std::unique_ptr<HttpServer> server_;
};

void greet(const Request&, Reply reply) { reply.answer(200, "{}"); }

TEST_F(HttpServerTest, answers_one_request_after_the_other) {
  serve([](const Request& request, Reply reply) {
    reply.answer(request.target == "/new" ? 201 : 404, request.method + " " + request.body);
  });
  const auto connection = connect();
  const std::string large(12u << 20, 'x');
  for (const std::string& body : {std::string("{}"), large, std::string()}) {
    ASSERT_TRUE(connection->post(body.empty() ? "/" : "/new", {}, body, soon()));
    const auto answer = connection->answer(soon());
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->status, body.empty() ? 404u : 201u);
    EXPECT_TRUE(answer->body == "POST " + body);
  }
}

TEST_F(HttpServerTest, knows_a_user_by_the_socket_and_others_by_their_certificates) {
  serve([](const Request& request, Reply reply) {
    const auto user = request.caller->user();
    reply.answer(200, request.caller->name() + "," + (user ? std::to_string(*user) : "nobody here"));
  });
  EXPECT_EQ(post("/")->answer(soon())->body, "," + std::to_string(::geteuid()));
  const auto port = server_->listen({"127.0.0.1", 0, test::tls(test::machine())});
  ASSERT_TRUE(port);
  HttpConnection program({"127.0.0.1", *port, test::tls(test::program())});
  ASSERT_TRUE(program.connect(soon()));
  const std::string large(12u << 20, 'x');
  ASSERT_TRUE(program.post("/", {}, large, soon()));
  EXPECT_EQ(program.answer(soon())->body, "backup,nobody here");
}

TEST_F(HttpServerTest, serves_nobody_over_tcp_without_certificates) {
  serve(greet);
  EXPECT_EQ(server_->listen({"127.0.0.1", 0}).error(), Error::InvalidParameter);
}

TEST_F(HttpServerTest, sends_lines_from_any_thread_with_heartbeats_between_them) {
  Told<std::shared_ptr<Reply>> replies;
  serve([&](const Request&, Reply reply) { replies.tell(std::make_shared<Reply>(std::move(reply))); },
        {.heartbeat = milliseconds(10)});
  const auto connection = post("/watch");
  const auto reply = replies.wait();
  EXPECT_TRUE(reply->line("one"));
  EXPECT_EQ(*connection->line(soon()), "one");
  EXPECT_EQ(*connection->line(soon()), "");
  EXPECT_EQ(*connection->line(soon()), "");
  EXPECT_TRUE(reply->line("two"));
  std::string line;
  while (line.empty()) line = *connection->line(soon());
  EXPECT_EQ(line, "two");
  reply->end();
  Result<std::string> last = std::string();
  while (last) last = connection->line(soon());
  EXPECT_EQ(last.error(), Error::NoMoreItems);
  EXPECT_FALSE(reply->line("three"));
}

TEST_F(HttpServerTest, tells_when_a_client_has_gone_in_whatever_it_did) {
  for (const std::string target : {"/answered", "/unanswered", "/lines"}) {
    Told<std::shared_ptr<Reply>> replies;
    Told<bool> gone;
    HttpServer server([&](const Request& request, Reply reply) {
      request.caller->when_gone([&] { gone.tell(true); });
      if (target == "/answered") reply.answer(200, "{}");
      if (target == "/lines") reply.line("");
      replies.tell(std::make_shared<Reply>(std::move(reply)));
    });
    const Address where{.socket = here_.socket + target.substr(1)};
    ASSERT_TRUE(server.listen(where));
    HttpConnection connection(where);
    ASSERT_TRUE(connection.connect(soon()));
    ASSERT_TRUE(connection.post(target, {}, "{}", soon()));
    const auto reply = replies.wait();
    connection.close();
    EXPECT_TRUE(gone.wait()) << target;
    EXPECT_FALSE(reply->line("")) << target;
  }
}

TEST_F(HttpServerTest, answers_when_its_handler_does_not) {
  serve([](const Request& request, const Reply&) {
    if (request.target == "/throws") throw std::runtime_error("no");
  });
  EXPECT_EQ(status("/throws"), 500u);
  EXPECT_EQ(status("/forgets"), 500u);
}

TEST_F(HttpServerTest, says_why_it_refuses_a_request) {
  serve(greet, {.request_bytes = 1000});
  EXPECT_EQ(status("/", std::string(1000, 'x')), 200u);
  EXPECT_EQ(status("/", std::string(1001, 'x')), 413u);
  EXPECT_EQ(status("/", std::string(20u << 20, 'x')), 413u);  // more than fits between the two
  const std::string host = " HTTP/1.1\r\nHost: n1\r\n";
  EXPECT_TRUE(say("HELO n1\r\n\r\n").starts_with("HTTP/1.1 400 "));
  EXPECT_TRUE(say("DELETE /" + host + "\r\n").starts_with("HTTP/1.1 405 "));
  EXPECT_TRUE(say("GET / HTTP/1.0\r\n\r\n").starts_with("HTTP/1.1 505 "));
  EXPECT_TRUE(say("GET /" + host + "Connection: close\r\n\r\n").starts_with("HTTP/1.1 200 "));
}

TEST_F(HttpServerTest, says_that_a_request_has_not_arrived_in_time) {
  // The answer has to leave within the same time.
  EXPECT_TRUE(clus::test::with_time_enough(milliseconds(50), [&](milliseconds arrival) {
    server_.reset();
    serve(greet, {.arrival = arrival});
    const std::string head = "POST / HTTP/1.1\r\nHost: n1\r\n";
    return say(head).starts_with("HTTP/1.1 408 ") &&
           say(head + "Content-Length: 3\r\n\r\nab").starts_with("HTTP/1.1 408 ");
  }));
}

TEST_F(HttpServerTest, refuses_more_connections_than_it_serves_until_one_ends) {
  Told<bool> gone;
  serve(
      [&](const Request& request, Reply reply) {
        if (request.target == "/first") request.caller->when_gone([&] { gone.tell(true); });
        reply.answer(200, "{}");
      },
      {.connections = 2});
  auto first = post("/first");
  const auto second = connect();
  ASSERT_TRUE(first->answer(soon()));
  EXPECT_EQ(status(), 503u);
  first.reset();
  gone.wait();
  EXPECT_EQ(status(), 200u);
}

// They come over TCP and never show a certificate.
TEST_F(HttpServerTest, is_open_to_others_however_many_say_nothing) {
  serve(greet, {.connections = 3, .handshake = std::chrono::hours(1)});
  const auto port = server_->listen({"127.0.0.1", 0, test::tls(test::machine())});
  const sockaddr_in name = clus::test::loopback(*port);
  std::vector<int> silent;
  for (int i = 0; i < 10; ++i) {
    silent.push_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    ASSERT_EQ(::connect(silent.back(), reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
  }
  HttpConnection program({"127.0.0.1", *port, test::tls(test::program())});
  EXPECT_TRUE(program.connect(soon()));
  EXPECT_TRUE(program.post("/", {}, "{}", soon()));
  EXPECT_TRUE(program.answer(soon()));
  for (const int socket : silent) ::close(socket);
}

TEST_F(HttpServerTest, cuts_off_a_client_that_does_not_read_its_lines) {
  Told<bool> gone;
  serve(
      [&](const Request& request, Reply reply) {
        if (request.target != "/lines") return reply.answer(200, "{}");
        while (reply.line(std::string(100'000, 'x'))) {
        }
        gone.tell(true);
      },
      {.unread_bytes = 1u << 20});
  const auto deaf = post("/lines");
  EXPECT_EQ(status(), 200u);  // meanwhile
  EXPECT_TRUE(gone.wait());
}

TEST_F(HttpServerTest, ends_all_connections_when_it_stops) {
  Told<bool> gone;
  Told<std::shared_ptr<Reply>> replies;
  serve([&](const Request& request, Reply reply) {
    request.caller->when_gone([&] { gone.tell(true); });
    replies.tell(std::make_shared<Reply>(std::move(reply)));
  });
  const auto idle = connect(), busy = post("/");
  const auto reply = replies.wait();
  server_->stop();
  EXPECT_TRUE(gone.wait());
  EXPECT_EQ(busy->answer(soon()).error(), Error::ReadFault);
  server_.reset();
  EXPECT_FALSE(reply->line("too late"));
  EXPECT_EQ(HttpConnection(here_).connect(soon()).error(), Error::HostNodeNotAvailable);
}

TEST_F(HttpServerTest, has_a_socket_of_its_own) {
  const int left = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);  // of a server that died
  sockaddr_un name{};
  name.sun_family = AF_UNIX;
  here_.socket.copy(name.sun_path, sizeof name.sun_path - 1);
  ASSERT_EQ(::bind(left, reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
  ::close(left);
  serve(greet);
  EXPECT_EQ(status(), 200u);
  struct stat found {};
  ASSERT_EQ(::stat(here_.socket.c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777, 0600u);
  HttpServer other(greet);
  EXPECT_EQ(other.listen(here_).error(), Error::BadConfiguration);
  EXPECT_EQ(status(), 200u);
  EXPECT_EQ(other.listen({.socket = std::string(200, 'x')}).error(), Error::BadConfiguration);
}

}  // namespace
}  // namespace clus::net
