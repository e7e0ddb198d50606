#include "net/tls/certificate_reader.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <algorithm>
#include <memory>
#include <new>

#include "base/format.hpp"

namespace clus::net {
namespace {

std::string common_name_in(const X509_name_st* names) {
  const int index = X509_NAME_get_index_by_NID(names, NID_commonName, -1);
  if (index < 0) return {};
  const ASN1_STRING* const name = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(names, index));
  constexpr int kMaxBytes = 255;
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(name)),
          static_cast<std::size_t>(std::min(ASN1_STRING_length(name), kMaxBytes))};
}

std::string digits_of(const ASN1_INTEGER* number) {
  const auto* const bytes = reinterpret_cast<const char*>(ASN1_STRING_get0_data(number));
  return upper_ascii(to_hex({bytes, static_cast<std::size_t>(ASN1_STRING_length(number))}));
}

// Converts an ASN.1 time to milliseconds since 1970. An invalid time gives 0, so the certificate counts as expired.
Millis millis_of(const ASN1_TIME* time) {
  const std::unique_ptr<ASN1_TIME, decltype(&ASN1_TIME_free)> epoch(ASN1_TIME_set(nullptr, 0), ASN1_TIME_free);
  if (!epoch) throw std::bad_alloc();
  int days = 0, seconds = 0;
  if (ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) return 0;
  return (Millis{days} * 86'400 + seconds) * 1'000;
}

}  // namespace

CertificateFacts facts_of_certificate(const X509* certificate) {
  if (certificate == nullptr) return {};
  return {.name = common_name_in(X509_get_subject_name(certificate)),
          .issuer = common_name_in(X509_get_issuer_name(certificate)),
          .serial = digits_of(X509_get0_serialNumber(certificate)),
          .expires_ms = millis_of(X509_get0_notAfter(certificate))};
}

CertificateFacts facts_in_pem(const std::string& text) {
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> input(BIO_new_mem_buf(text.c_str(), -1), BIO_free_all);
  if (!input) throw std::bad_alloc();
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(
      PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr), X509_free);
  ERR_clear_error();  // a leftover OpenSSL error would be attributed to this thread's next connection
  return facts_of_certificate(certificate.get());
}

}  // namespace clus::net
