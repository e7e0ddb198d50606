#pragma once
// What a certificate says, for those who do not link OpenSSL.
#include <string>

#include "base/clock.hpp"

namespace clus::net {

// All empty: there is no certificate.
struct CertificateFacts {
  std::string name{};    // of its holder
  std::string issuer{};  // the name of the authority that has signed it
  std::string serial{};  // hexadecimal digits, in capitals
  Millis expires_ms = 0;
};

}  // namespace clus::net
