#pragma once
// Extracts the name, issuer, serial number and expiry of an X.509 certificate, without verifying the certificate.
#include <string>

#include "net/certificate_facts.hpp"

struct x509_st;  // OpenSSL's X509

namespace clus::net {

CertificateFacts facts_of_certificate(const x509_st* certificate);  // null gives empty fields

// Returns the fields of the first certificate in PEM text, or empty fields if there is no certificate.
CertificateFacts facts_in_pem(const std::string& text);

}  // namespace clus::net
