#pragma once
// The certificate, private key and trusted authorities of one side of a TLS connection. Servers require TLS 1.3.
// Clients also accept TLS 1.2, the highest version that etcd 3.5.7 and older support.
#include <memory>
#include <string>

#include "base/result.hpp"
#include "net/address.hpp"

namespace clus::net {

// The credentials of one side of a TLS connection, as PEM text.
struct Identity {
  std::string authorities;  // the CA certificates that are trusted to sign the peer's certificate
  std::string certificate;  // own certificate and any intermediates; empty for a client without a certificate
  std::string key;          // the certificate's private key
};

// Creates a TLS context for Address::tls. Fails with BadConfiguration and a message if a part is missing or malformed,
// or the key does not match the certificate.
Result<std::shared_ptr<const Tls>> make_tls(const Identity& identity);

// The paths of the PEM files for one side of a TLS connection. All three may name the same file, in which the holder's
// certificate must precede the authorities'.
struct IdentityFiles {
  std::string authorities, certificate, key;
};
Result<std::shared_ptr<const Tls>> load_tls(const IdentityFiles& files);

}  // namespace clus::net
