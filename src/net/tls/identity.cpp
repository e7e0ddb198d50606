#include "net/tls/identity.hpp"

#include "net/transport.hpp"

#include <openssl/x509v3.h>

#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "base/cause.hpp"
#include "base/ip_address.hpp"
#include "net/tls/certificate_reader.hpp"
#if defined(_WIN32)
#include "base/file_retry_windows.hpp"
#endif

namespace clus::net {
namespace {

namespace asio = boost::asio;
namespace ssl = asio::ssl;
using Context = std::shared_ptr<ssl::context>;

Error refused_server(long reason, const std::string& where) {
  switch (reason) {
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
      return cause::keep(Error::MutualAuthFailed,
                         "The server at " + where +
                             " belongs to another site: its certificate is not signed by a trusted authority. Correct "
                             "the address, or use a certificate of that site.");
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return cause::keep(Error::MutualAuthFailed,
                         "The certificate of the server at " + where +
                             " does not match that name. Use a name or address that the certificate lists.");
    default:
      return cause::keep(Error::MutualAuthFailed, "The certificate of the server at " + where + " is not accepted: " +
                                                      X509_verify_cert_error_string(reason) + ".");
  }
}

// Returns whether an OpenSSL reason code is a TLS alert by which the peer rejects our certificate, or requires one.
bool refuses_certificate(int reason) {
  switch (reason) {
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_TLSV1_ALERT_ACCESS_DENIED:
    case SSL_R_TLSV1_ALERT_DECRYPT_ERROR:
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
      return true;
    default:
      return false;
  }
}

class TlsTransport final : public Transport {
 public:
  TlsTransport(Socket socket, Context context, ssl::stream_base::handshake_type side)
      : Transport(std::move(socket)), context_(std::move(context)), stream_(socket_, *context_), side_(side) {
    if (side == ssl::stream_base::client) SSL_set_min_proto_version(stream_.native_handle(), TLS1_2_VERSION);
  }

  // Requires the server's certificate to match `host`, which is a host name or an IP address.
  void expect(const std::string& host) {
    SSL* const handle = stream_.native_handle();
    if (parse_ip(host)) {
      X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(handle), host.c_str());
    } else {
      X509_VERIFY_PARAM_set1_host(SSL_get0_param(handle), host.c_str(), 0);
      SSL_set_tlsext_host_name(handle, host.c_str());
    }
  }

  void shake_hands(Done done) override {
    stream_.async_handshake(side_, [done = std::move(done)](error_code result) { done(result, 0); });
  }
  void read_some(asio::mutable_buffer bytes, Done done) override { stream_.async_read_some(bytes, std::move(done)); }
  void write_some(asio::const_buffer bytes, Done done) override { stream_.async_write_some(bytes, std::move(done)); }

  Error explain(error_code failure, const std::string& where) const override {
    SSL* const handle = const_cast<ssl::stream<Socket&>&>(stream_).native_handle();
    if (const long reason = SSL_get_verify_result(handle); reason != X509_V_OK) return refused_server(reason, where);
    const auto code = static_cast<unsigned long>(failure.value());
    if (failure.category() != asio::error::get_ssl_category() || ERR_GET_LIB(code) != ERR_LIB_SSL)
      return Error::ReadFault;
    if (!refuses_certificate(ERR_GET_REASON(code)))
      return cause::keep(Error::ReadFault, "Cannot establish a TLS 1.3 connection to " + where + ": " +
                                               failure.message() + ". Correct the address.");
    if (SSL_get_certificate(handle) == nullptr)
      return cause::keep(
          Error::AccessDenied,
          "The server at " + where + " requires a client certificate. Specify one that its site has signed.");
    return cause::keep(Error::AccessDenied, "The server at " + where + " rejected the client certificate (" +
                                                failure.message() + "). Use one that its site has signed.");
  }

  CertificateFacts peer_certificate() const override {
    return facts_of_certificate(SSL_get0_peer_certificate(const_cast<ssl::stream<Socket&>&>(stream_).native_handle()));
  }

 private:
  const Context context_;
  ssl::stream<Socket&> stream_;
  const ssl::stream_base::handshake_type side_;
};

class TlsContext final : public Tls {
 public:
  explicit TlsContext(Context context) : context_(std::move(context)) {}

  std::unique_ptr<Transport> to_server(Socket socket, const std::string& host) const override {
    auto transport = std::make_unique<TlsTransport>(std::move(socket), context_, ssl::stream_base::client);
    transport->expect(host);
    return transport;
  }
  std::unique_ptr<Transport> to_client(Socket socket) const override {
    return std::make_unique<TlsTransport>(std::move(socket), context_, ssl::stream_base::server);
  }

 private:
  const Context context_;
};

Error refuse(const std::string& what, const std::string& file, const std::string& why) {
  return cause::keep(Error::BadConfiguration,
                     what + (file.empty() ? "" : " in " + file) + " cannot be used: " + why + ".");
}

Result<std::shared_ptr<const Tls>> make_tls(const Identity& identity, const IdentityFiles& files) {
#if defined(_WIN32)
  // OpenSSL looks for its configuration in a folder of the build machine, which any user of this computer could create.
  OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);
#endif
  const auto context = std::make_shared<ssl::context>(ssl::context::tls);
  SSL_CTX* const handle = context->native_handle();
  SSL_CTX_set_min_proto_version(handle, TLS1_3_VERSION);
  SSL_CTX_set_cipher_list(handle, "ECDHE+AESGCM:ECDHE+CHACHA20");  // for TLS 1.2, allow only modern AEAD ciphers
  SSL_CTX_set_options(handle, SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_session_cache_mode(handle, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(handle, 0);
  context->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  error_code error;
  context->add_certificate_authority(asio::buffer(identity.authorities), error);
  if (error) return refuse("The certificate of the authority", files.authorities, error.message());
  if (!identity.certificate.empty()) {
    context->use_certificate_chain(asio::buffer(identity.certificate), error);
    if (error) return refuse("The certificate", files.certificate, error.message());
    context->use_private_key(asio::buffer(identity.key), ssl::context::pem, error);
    if (error) return refuse("The private key", files.key, error.message());
  }
  return std::shared_ptr<const Tls>(std::make_shared<TlsContext>(context));
}

Result<std::string> read(const std::string& path) {
  const std::filesystem::path name(std::u8string(path.begin(), path.end()));
#if defined(_WIN32)
  std::ifstream file;
  access_file(name.native(), [&] {
    file.open(name, std::ios::binary);
    return file.is_open();
  });
#else
  std::ifstream file(name, std::ios::binary);
#endif
  std::ostringstream text;
  if (!file || !(text << file.rdbuf()))
    return cause::keep(Error::BadConfiguration, "The file " + path + " cannot be read: " + std::strerror(errno) + ".");
  return std::move(text).str();
}

}  // namespace

Result<std::shared_ptr<const Tls>> make_tls(const Identity& identity) { return make_tls(identity, {}); }

Result<std::shared_ptr<const Tls>> load_tls(const IdentityFiles& files) {
  Identity identity;
  const auto take = [](const std::string& path, std::string& text) -> Status {
    if (path.empty()) return {};
    auto found = read(path);
    if (!found) return found.error();
    text = std::move(*found);
    return {};
  };
  for (const Status read : {take(files.authorities, identity.authorities),
                            take(files.certificate, identity.certificate), take(files.key, identity.key)}) {
    if (!read) return read.error();
  }
  return make_tls(identity, files);
}

}  // namespace clus::net
