// Programs elsewhere, which use a server over TCP. Each is net_client: the native one, and the one for Windows when the
// environment variable CLUS_NET_CLIENT holds the command that runs it ("scripts/wine .../net_client.exe").
#include <gtest/gtest.h>

#include <future>

#include "../child.hpp"
#include "../files.hpp"
#include "http/http_server.hpp"
#include "site.hpp"

namespace clus::net {
namespace {

using clus::test::Child;
using clus::test::Kind;
using test::machine_authorities;
using test::site;

constexpr char kClientVariable[] = "CLUS_NET_CLIENT";

class Clients : public testing::TestWithParam<Kind> {
 protected:
  void SetUp() override {
    if (GetParam() == Kind::Foreign && !clus::test::has_foreign(kClientVariable))
      GTEST_SKIP() << "not applicable: " << kClientVariable << " names no program for Windows";
  }

  std::unique_ptr<Child> start(const Identity& identity) const {
    const std::string file = folder_.write("client.pem", identity.certificate + identity.key + identity.authorities);
    return std::make_unique<Child>(clus::test::command_of(GetParam(), CLUS_NET_NATIVE_CLIENT, kClientVariable, file));
  }
  static std::string connect_to(std::uint16_t port) { return "connect 127.0.0.1 " + std::to_string(port); }

  const clus::test::Folder folder_;
};
INSTANTIATE_TEST_SUITE_P(programs, Clients, testing::Values(Kind::Native, Kind::Foreign),
                         [](const auto& row) { return row.param == Kind::Native ? "native" : "foreign"; });

TEST_P(Clients, are_served_until_they_die) {
  std::promise<void> gone;
  HttpServer server([&](const Request& request, Reply reply) {
    if (request.target != "/watch") return reply.answer(200, request.caller->name() + " says " + request.body);
    request.caller->when_gone([&] { gone.set_value(); });
    while (reply.line("news")) {
    }
  });
  const auto port = server.listen({"127.0.0.1", 0, test::tls(test::machine())});
  const auto client = start(test::program());
  EXPECT_EQ(client->ask(connect_to(*port)), "ok");
  for (const std::string& body : {std::string("{}"), std::string(100'000, 'x')}) {
    EXPECT_EQ(client->ask("post / " + body), "ok");
    EXPECT_EQ(client->ask("answer"), "200 backup says " + body);
  }
  EXPECT_EQ(client->ask("post /watch {}"), "ok");
  EXPECT_EQ(client->ask("line"), "line news");
  EXPECT_EQ(client->ask("line"), "line news");
  client->kill();
  EXPECT_EQ(gone.get_future().wait_until(test::soon()), std::future_status::ready);
}

TEST_P(Clients, and_servers_of_two_sites_refuse_each_other) {
  HttpServer server([](const Request&, Reply reply) { reply.answer(200, "{}"); });
  const auto port = server.listen({"127.0.0.1", 0, test::tls(test::machine())});
  const auto other = start(test::program(site(2)));
  EXPECT_EQ(other->ask(connect_to(*port)), "error 1397");

  Identity refused = test::program(site(2));
  refused.authorities = machine_authorities(site());
  const auto client = start(refused);
  std::string answer = client->ask(connect_to(*port));
  for (const char* next : {"post / {}", "answer"}) {
    if (answer == "ok") answer = client->ask(next);
  }
  EXPECT_EQ(answer, "error 5");
}

}  // namespace
}  // namespace clus::net
