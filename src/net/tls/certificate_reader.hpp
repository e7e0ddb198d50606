#pragma once
// Reads the facts of a certificate. It verifies nothing.
#include <string>

#include "net/certificate_facts.hpp"

struct x509_st;  // OpenSSL's X509

namespace clus::net {

CertificateFacts facts_of_certificate(const x509_st* certificate);  // which may be null

// Reads the first certificate of a PEM text, if there is one.
CertificateFacts facts_in_pem(const std::string& text);

}  // namespace clus::net
