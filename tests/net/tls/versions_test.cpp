// The other side is OpenSSL itself, held to TLS 1.2 as older versions of etcd are.
#include <gtest/gtest.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>
#include <future>

#include "../../files.hpp"
#include "../../loopback.hpp"
#include "../site.hpp"
#include "http/http_server.hpp"

namespace clus::net {
namespace {

class TlsVersions : public testing::Test {
 protected:
  TlsVersions() { std::signal(SIGPIPE, SIG_IGN); }

  // Returns whether the handshake succeeds, and closes the socket.
  bool shake_hands(int socket, int (*side)(SSL*), int newest, const Identity& identity = test::machine()) const {
    const std::string file = folder_.write("all.pem", identity.certificate + identity.key);
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
    SSL_CTX_set_max_proto_version(context.get(), newest);
    SSL_CTX_use_certificate_chain_file(context.get(), file.c_str());
    SSL_CTX_use_PrivateKey_file(context.get(), file.c_str(), SSL_FILETYPE_PEM);
    const std::unique_ptr<SSL, decltype(&SSL_free)> connection(SSL_new(context.get()), SSL_free);
    SSL_set_fd(connection.get(), socket);
    const bool done = side(connection.get()) == 1;
    ::close(socket);
    return done;
  }

  Error connect_to_old_server(const Identity& server) const {
    std::uint16_t port = 0;
    const int listener = clus::test::loopback_socket(port);
    ::listen(listener, 1);
    auto served = std::async(std::launch::async, [&] {
      return shake_hands(::accept(listener, nullptr, nullptr), SSL_accept, TLS1_2_VERSION, server);
    });
    const Error error = HttpConnection({"127.0.0.1", port, test::tls(test::machine())}).connect(test::soon()).error();
    served.wait();
    ::close(listener);
    return error;
  }

  const clus::test::Folder folder_;
};

TEST_F(TlsVersions, of_a_client_include_1_2_and_it_checks_the_server_there_too) {
  EXPECT_EQ(connect_to_old_server(test::machine()), Error::None);
  EXPECT_EQ(connect_to_old_server(test::machine(test::site(2))), Error::MutualAuthFailed);
}

TEST_F(TlsVersions, of_a_server_begin_at_1_3) {
  HttpServer server([](const Request&, Reply reply) { reply.answer(200, "{}"); });
  const sockaddr_in name = clus::test::loopback(*server.listen({"127.0.0.1", 0, test::tls(test::machine())}));
  for (const int newest : {TLS1_2_VERSION, TLS1_3_VERSION}) {
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ASSERT_EQ(::connect(socket, reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
    EXPECT_EQ(shake_hands(socket, SSL_connect, newest), newest == TLS1_3_VERSION);
  }
}

}  // namespace
}  // namespace clus::net
