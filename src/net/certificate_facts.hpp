#pragma once
// The fields of an X.509 certificate, for code that does not link OpenSSL.
#include <string>

#include "base/clock.hpp"

namespace clus::net {

// The main fields of an X.509 certificate. All are empty if there is no certificate.
struct CertificateFacts {
  std::string name{};    // common name of the subject
  std::string issuer{};  // common name of the certificate authority
  std::string serial{};  // serial number in uppercase hexadecimal
  Millis expires_ms = 0;
};

}  // namespace clus::net
