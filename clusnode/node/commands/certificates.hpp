#pragma once
// Implements "clusnode certificate", "certificates" and "revoke". They use the site key and access etcd directly, so no
// request to a daemon can issue or revoke a certificate. Each prints its result, or throws a Refusal.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct CertificateOptions {
  std::string name;
  std::string file;  // the output file; NAME.pem if empty, standard output if "-"
  int days = 3'650;
  bool is_read_only = false;
};
void write_certificate(const Files& files, const CertificateOptions& options);

void show_certificates(const Files& files, bool as_json);

// Selects the certificates to revoke. Exactly one field is set.
struct RevokeOptions {
  std::string name, serial, file;
};
void revoke_certificates(const Files& files, const RevokeOptions& options);

}  // namespace clus::node
