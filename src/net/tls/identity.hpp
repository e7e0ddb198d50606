#pragma once
// Who one side of a TLS connection is, and whom it trusts. A server demands TLS 1.3. A client also takes
// TLS 1.2, at which etcd 3.5.7 and older stop.
#include <memory>
#include <string>

#include "base/result.hpp"
#include "net/address.hpp"

namespace clus::net {

// PEM text.
struct Identity {
  std::string authorities;  // they sign the certificates that the other side may have
  std::string certificate;  // of this side, and those between it and its authority; empty: a client that has none
  std::string key;          // of the certificate
};

// For Address::tls. BadConfiguration, with a cause: something is missing, malformed or does not belong together.
Result<std::shared_ptr<const Tls>> make_tls(const Identity& identity);

// The same from files, which may be one that has everything, the own certificate first.
struct IdentityFiles {
  std::string authorities, certificate, key;
};
Result<std::shared_ptr<const Tls>> load_tls(const IdentityFiles& files);

}  // namespace clus::net
