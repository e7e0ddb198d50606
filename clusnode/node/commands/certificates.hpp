#pragma once
// What "clusnode certificate", "certificates" and "revoke" do. They take the key of the site and go to etcd itself, so no
// request to a daemon can issue or revoke anything. They print what they have done, or throw a Refusal.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

struct CertificateOptions {
  std::string name;
  std::string file;  // empty: NAME.pem; "-": standard output
  int days = 3'650;
  bool is_read_only = false;
};
void write_certificate(const Files& files, const CertificateOptions& options);

void show_certificates(const Files& files, bool as_json);

// One of the three is given.
struct RevokeOptions {
  std::string name, serial, file;
};
void revoke_certificates(const Files& files, const RevokeOptions& options);

}  // namespace clus::node
