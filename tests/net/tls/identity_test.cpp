#include "net/tls/identity.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <thread>

#include "../../files.hpp"
#include "../../loopback.hpp"
#include "../site.hpp"
#include "base/cause.hpp"
#include "http/http_server.hpp"

namespace clus::net {
namespace {

using test::machine;
using test::machine_authorities;
using test::program;
using test::site;
using test::soon;
using test::tls;

std::string cause_of(Error error) {
  cause::end_call(error);
  return std::string(cause::of_last_failure());
}

class IdentityTest : public testing::Test {
 protected:
  std::uint16_t serve(const Identity& identity) { return *server_.listen({"127.0.0.1", 0, tls(identity)}); }

  // What a request ends with, wherever it shows.
  static Error ask(const Address& where) {
    HttpConnection connection(where);
    if (const Status done = connection.connect(soon()); !done) return done.error();
    if (const Status done = connection.post("/", {}, "{}", soon()); !done) return done.error();
    return connection.answer(soon()).error();
  }

  HttpServer server_{[](const Request&, Reply reply) { reply.answer(200, "{}"); }};
};

TEST_F(IdentityTest, of_the_same_site_is_served) {
  const auto port = serve(machine());
  EXPECT_EQ(ask({"127.0.0.1", port, tls(program())}), Error::None);
  EXPECT_EQ(ask({"127.0.0.1", port, tls(machine())}), Error::None);
}

TEST_F(IdentityTest, of_another_site_is_refused_by_the_server) {
  Identity stranger = program(site(2));
  stranger.authorities = machine_authorities(site());
  const auto port = serve(machine());
  EXPECT_EQ(ask({"127.0.0.1", port, tls(stranger)}), Error::AccessDenied);
  const std::string cause = cause_of(Error::AccessDenied);
  EXPECT_NE(cause.find("127.0.0.1:" + std::to_string(port) + " rejected the client certificate"), std::string::npos)
      << cause;
}

TEST_F(IdentityTest, without_a_certificate_is_refused_by_the_server) {
  EXPECT_EQ(ask({"127.0.0.1", serve(machine()), tls({machine_authorities(site()), {}, {}})}), Error::AccessDenied);
  EXPECT_NE(cause_of(Error::AccessDenied).find("requires a client certificate"), std::string::npos);
}

TEST_F(IdentityTest, that_has_expired_is_refused_by_the_server) {
  EXPECT_EQ(ask({"127.0.0.1", serve(machine()), tls(program(site(), -1))}), Error::AccessDenied);
  EXPECT_NE(cause_of(Error::AccessDenied).find("expired"), std::string::npos);
}

TEST_F(IdentityTest, refuses_a_server_of_another_site) {
  Identity other = machine(site(2));
  other.authorities = program_authorities(site());
  EXPECT_EQ(ask({"127.0.0.1", serve(other), tls(program())}), Error::MutualAuthFailed);
  EXPECT_NE(cause_of(Error::MutualAuthFailed).find("belongs to another site"), std::string::npos);
}

TEST_F(IdentityTest, refuses_a_server_with_the_name_of_another_host) {
  EXPECT_EQ(ask({"127.0.0.1", serve(machine(site(), "n2")), tls(program())}), Error::MutualAuthFailed);
  EXPECT_NE(cause_of(Error::MutualAuthFailed).find("does not match that name"), std::string::npos);
  EXPECT_EQ(ask({"localhost", serve(machine(site(), "localhost")), tls(program())}), Error::None);
}

TEST_F(IdentityTest, of_a_program_cannot_play_a_server) {
  Identity impostor = program();
  impostor.authorities += program_authorities(site());
  Identity gullible = program();
  gullible.authorities += program_authorities(site());
  EXPECT_EQ(ask({"127.0.0.1", serve(impostor), tls(gullible)}), Error::MutualAuthFailed);
}

TEST_F(IdentityTest, says_when_the_other_side_speaks_no_tls_and_when_there_is_none) {
  std::uint16_t port = 0;
  const int unheard = clus::test::loopback_socket(port);  // bound, and not listening
  EXPECT_EQ(ask({"127.0.0.1", port, tls(program())}), Error::HostNodeNotAvailable);
  EXPECT_NE(cause_of(Error::HostNodeNotAvailable).find("127.0.0.1:" + std::to_string(port)), std::string::npos);
  ::listen(unheard, 1);
  std::thread plain([unheard] {
    const int peer = ::accept(unheard, nullptr, nullptr);
    ::send(peer, "HTTP/1.1 400 Bad Request\r\n\r\n", 28, MSG_NOSIGNAL);
    ::shutdown(peer, SHUT_WR);
    for (char byte = 0; ::recv(peer, &byte, 1, 0) > 0;) {
    }
    ::close(peer);
  });
  EXPECT_EQ(ask({"127.0.0.1", port, tls(program())}), Error::ReadFault);
  EXPECT_NE(cause_of(Error::ReadFault).find("Cannot establish a TLS 1.3 connection"), std::string::npos);
  plain.join();
  ::close(unheard);
}

TEST_F(IdentityTest, comes_from_files_that_are_named_when_they_do_not_fit) {
  const clus::test::Folder folder;
  const Identity mine = program(), other = program();
  const auto all = folder.write("all.pem", mine.certificate + mine.key + mine.authorities);
  const auto key = folder.write("other.pem", other.key);
  const auto made = load_tls({all, all, all});
  ASSERT_TRUE(made);
  EXPECT_EQ(ask({"127.0.0.1", serve(machine()), *made}), Error::None);

  EXPECT_EQ(load_tls({all, all, key}).error(), Error::BadConfiguration);
  EXPECT_NE(cause_of(Error::BadConfiguration).find("The private key in " + key), std::string::npos);
  EXPECT_EQ(load_tls({all, key, key}).error(), Error::BadConfiguration);
  EXPECT_NE(cause_of(Error::BadConfiguration).find("The certificate in " + key), std::string::npos);
  EXPECT_EQ(load_tls({all + "x", all, all}).error(), Error::BadConfiguration);
  EXPECT_NE(cause_of(Error::BadConfiguration).find(all + "x cannot be read"), std::string::npos);
}

}  // namespace
}  // namespace clus::net
