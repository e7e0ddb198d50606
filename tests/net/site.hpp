#pragma once
// Certificates for tests.
#include <stdexcept>

#include "certificates/site_certificates.hpp"
#include "net/http_connection.hpp"

namespace clus::net::test {

inline Deadline soon() { return Clock::now() + std::chrono::seconds(60); }  // nothing waits so long when all is well

inline SiteKeys site(std::uint8_t number = 1) { return {SiteKey{number}}; }

inline std::string machine_authorities(const SiteKeys& keys) { return machine_identity(keys, "n1", {})->authorities; }

inline Identity machine(const SiteKeys& keys = site(), const std::string& host = "127.0.0.1") {
  Identity made = *machine_identity(keys, "n1", {host});
  made.authorities += program_authorities(keys);
  return made;
}
inline Identity program(const SiteKeys& keys = site(), int days = 1) {
  return *program_identity(keys, "backup", std::chrono::days(days));
}

inline std::shared_ptr<const Tls> tls(const Identity& identity) {
  const auto made = make_tls(identity);
  if (!made) throw std::runtime_error("the certificates are not accepted");
  return *made;
}

}  // namespace clus::net::test
