#include "certificates/site_certificates.hpp"

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <memory>
#include <optional>
#include <stdexcept>

#include "base/cause.hpp"
#include "base/ip_address.hpp"
#include "base/text.hpp"

namespace clus::net {
namespace {

// Certificates are valid from 1970, because a machine without a clock battery boots with that date.
constexpr const char* kBegin = "19700101000000Z";
constexpr const char* kNever = "99991231235959Z";

// The labels from which each certificate authority's name and key are derived. Changing a label would invalidate
// existing certificates.
constexpr std::string_view kMachines = "machines", kPrograms = "programs", kReaders = "readers";
constexpr std::string_view kLocal = "local programs";

template <auto free>
struct Free {
  template <class T>
  void operator()(T* object) const {
    free(object);
  }
};
template <class T, auto free>
using Owned = std::unique_ptr<T, Free<free>>;
using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;

// Throws if an OpenSSL call failed, as for lack of memory.
template <class T>
T require(T result) {
  if (!result) throw std::runtime_error(std::string("OpenSSL fails: ") + ERR_reason_error_string(ERR_get_error()));
  return result;
}

std::vector<unsigned char> derive(const SiteKey& secret, std::string_view purpose, std::size_t size) {
  const Owned<EVP_KDF, EVP_KDF_free> function(require(EVP_KDF_fetch(nullptr, "HKDF", nullptr)));
  const Owned<EVP_KDF_CTX, EVP_KDF_CTX_free> context(require(EVP_KDF_CTX_new(function.get())));
  std::string digest = "SHA256", info = "clusapi site " + std::string(purpose);
  SiteKey key = secret;
  const OSSL_PARAM settings[] = {OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, digest.data(), 0),
                                 OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_KEY, key.data(), key.size()),
                                 OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_INFO, info.data(), info.size()),
                                 OSSL_PARAM_construct_end()};
  std::vector<unsigned char> derived(size);
  require(EVP_KDF_derive(context.get(), derived.data(), derived.size(), settings) == 1);
  return derived;
}

SiteKeys keys_of_machine(const SiteKeys& keys, const std::string& machine_id) {
  SiteKeys own = keys;
  for (SiteKey& key : own) std::ranges::copy(derive(key, "machine " + machine_id, key.size()), key.begin());
  return own;
}

std::string pem(EVP_PKEY* key) {
  const Owned<BIO, BIO_free_all> text(require(BIO_new(BIO_s_mem())));
  require(PEM_write_bio_PKCS8PrivateKey(text.get(), key, nullptr, nullptr, 0, nullptr, nullptr));
  char* bytes = nullptr;
  const long size = BIO_get_mem_data(text.get(), &bytes);
  return {bytes, static_cast<std::size_t>(size)};
}

std::string pem(X509* certificate) {
  const Owned<BIO, BIO_free_all> text(require(BIO_new(BIO_s_mem())));
  require(PEM_write_bio_X509(text.get(), certificate));
  char* bytes = nullptr;
  const long size = BIO_get_mem_data(text.get(), &bytes);
  return {bytes, static_cast<std::size_t>(size)};
}

void set_subject(X509* certificate, const std::string& name) {
  const Owned<X509_NAME, X509_NAME_free> subject(require(X509_NAME_new()));
  require(X509_NAME_add_entry_by_NID(subject.get(), NID_commonName, MBSTRING_UTF8,
                                     reinterpret_cast<const unsigned char*>(name.data()), static_cast<int>(name.size()),
                                     -1, 0));
  require(X509_set_subject_name(certificate, subject.get()));
}

void extend(X509* certificate, X509* issuer, int kind, const char* value) {
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const Owned<X509_EXTENSION, X509_EXTENSION_free> extension(
      require(X509V3_EXT_conf_nid(nullptr, &context, kind, value)));
  require(X509_add_ext(certificate, extension.get(), -1));
}

// Creates an unsigned X.509 v3 certificate for a public key and name, without extensions or expiry.
Certificate blank(EVP_PKEY* holder, const std::string& name) {
  Certificate certificate(require(X509_new()));
  require(X509_set_version(certificate.get(), X509_VERSION_3));
  require(X509_set_pubkey(certificate.get(), holder));
  require(ASN1_TIME_set_string_X509(X509_getm_notBefore(certificate.get()), kBegin));
  require(ASN1_TIME_set_string_X509(X509_getm_notAfter(certificate.get()), kNever));
  set_subject(certificate.get(), name);
  return certificate;
}

struct Authority {
  Key key;
  Certificate certificate;
};

Authority authority(const SiteKey& secret, std::string_view purpose) {
  const auto seed = derive(secret, purpose, 32);
  Authority made;
  made.key.reset(require(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.data(), seed.size())));
  // The authority's name includes a hash of the secret, so that authorities derived from different keys have different
  // names.
  std::string name = "clusapi site ";
  boost::algorithm::hex_lower(derive(secret, "name", 4), std::back_inserter(name));
  name.append(", ").append(purpose);
  made.certificate = blank(made.key.get(), name);
  X509* const certificate = made.certificate.get();
  require(ASN1_INTEGER_set(X509_get_serialNumber(certificate), 1));
  require(X509_set_issuer_name(certificate, X509_get_subject_name(certificate)));
  extend(certificate, certificate, NID_basic_constraints, "critical,CA:TRUE,pathlen:0");
  extend(certificate, certificate, NID_key_usage, "critical,keyCertSign,cRLSign");
  extend(certificate, certificate, NID_subject_key_identifier, "hash");
  require(X509_sign(certificate, made.key.get(), nullptr));
  return made;
}

std::string authorities(const SiteKeys& keys, std::string_view purpose) {
  std::string text;
  for (const SiteKey& key : keys) text += pem(authority(key, purpose).certificate.get());
  return text;
}

// Formats the hosts as a subjectAltName value for OpenSSL. Returns nullopt if a host is neither a DNS name nor an IP
// address.
std::optional<std::string> alternative_names(const std::vector<std::string>& hosts) {
  std::string text;
  for (const std::string& host : hosts) {
    const auto address = parse_ip(host);
    if (!address && !is_host_name(host)) return std::nullopt;
    text.append(text.empty() ? "" : ",").append(address ? "IP:" : "DNS:").append(host);
  }
  return text;
}

Identity sign(const SiteKeys& keys, const Authority& issuer, const std::string& name, const std::string& hosts,
              const char* uses, std::optional<std::chrono::days> valid) {
  const Key key(require(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519")));
  const Certificate holder = blank(key.get(), name);
  X509* const certificate = holder.get();
  if (valid) require(X509_time_adj_ex(X509_getm_notAfter(certificate), static_cast<int>(valid->count()), 0, nullptr));
  const Owned<BIGNUM, BN_free> serial(require(BN_new()));
  require(BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY));
  require(BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)));
  require(X509_set_issuer_name(certificate, X509_get_subject_name(issuer.certificate.get())));
  extend(certificate, issuer.certificate.get(), NID_basic_constraints, "critical,CA:FALSE");
  extend(certificate, issuer.certificate.get(), NID_key_usage, "critical,digitalSignature");
  extend(certificate, issuer.certificate.get(), NID_ext_key_usage, uses);
  extend(certificate, issuer.certificate.get(), NID_authority_key_identifier, "keyid:always");
  if (!hosts.empty()) extend(certificate, issuer.certificate.get(), NID_subject_alt_name, hosts.c_str());
  require(X509_sign(certificate, issuer.key.get(), nullptr));
  return {authorities(keys, kMachines), pem(certificate), pem(key.get())};
}

Status check_name(const std::string& name) {
  if (!name.empty() && name.size() <= ub_common_name && valid_utf8(name) == name.size()) return {};
  return cause::keep(Error::InvalidName,
                     "The name \"" + name + "\" in a certificate has to have 1 to 64 bytes of UTF-8.");
}

Result<Identity> sign_client(const SiteKeys& keys, const Authority& issuer, const std::string& name,
                             std::optional<std::chrono::days> valid) {
  if (const Status named = check_name(name); !named) return named.error();
  return sign(keys, issuer, name, {}, "clientAuth", valid);
}

}  // namespace

Holder holder_of(const CertificateFacts& certificate) {
  const auto is_of = [&](std::string_view purpose) {
    return certificate.issuer.ends_with(", " + std::string(purpose));
  };
  if (is_of(kMachines)) return Holder::Machine;
  if (is_of(kPrograms)) return Holder::Program;
  return is_of(kLocal) ? Holder::LocalProgram : Holder::Reader;
}

std::string program_authorities(const SiteKeys& keys) { return authorities(keys, kPrograms); }
std::string reader_authorities(const SiteKeys& keys) { return authorities(keys, kReaders); }
std::string local_authorities(const SiteKeys& keys, const std::string& machine_id) {
  return authorities(keys_of_machine(keys, machine_id), kLocal);
}

Result<Identity> machine_identity(const SiteKeys& keys, const std::string& name,
                                  const std::vector<std::string>& hosts) {
  if (const Status named = check_name(name); !named) return named.error();
  const auto others = alternative_names(hosts);
  if (!others)
    return cause::keep(
        Error::InvalidName,
        "The certificate of " + name +
            " would have a name that is neither a host name nor a numeric address. Correct the hosts of this machine.");
  return sign(keys, authority(keys.front(), kMachines), name, *others, "serverAuth,clientAuth", std::nullopt);
}

Result<Identity> program_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid) {
  return sign_client(keys, authority(keys.front(), kPrograms), name, valid);
}

Result<Identity> reader_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid) {
  return sign_client(keys, authority(keys.front(), kReaders), name, valid);
}

Result<Identity> local_identity(const SiteKeys& keys, const std::string& name, const std::string& machine_id) {
  return sign_client(keys, authority(keys_of_machine(keys, machine_id).front(), kLocal), name, std::nullopt);
}

}  // namespace clus::net
