#pragma once
// Creates the certificates of a site (the machines that share one site key). Each machine derives the same certificate
// authorities from that key, and signs its own certificates. Each kind of holder has its own authority, so a server
// rejects kinds that it does not know. etcd members trust only the machines' authority, so programs must go through a
// daemon.
#include <chrono>
#include <string>
#include <vector>

#include "net/certificate_facts.hpp"
#include "net/tls/identity.hpp"
#include "net/tls/site_key.hpp"

namespace clus::net {

enum class Holder {
  Machine,
  Program,       // a client program on any computer
  Reader,        // a client program with read-only access
  LocalProgram,  // a client program on one machine; only that machine trusts the authority
};

// Returns the kind of holder, judged by the certificate's issuer name. An unknown issuer gives Reader, the least
// privileged.
Holder holder_of(const CertificateFacts& certificate);

// Return the CA certificates for one kind of holder as PEM text, with one certificate per site key.
std::string program_authorities(const SiteKeys& keys);
std::string reader_authorities(const SiteKeys& keys);
std::string local_authorities(const SiteKeys& keys, const std::string& machine_id);

// Creates a machine's server and client certificate, which never expires, using the first site key. `hosts` are the
// machine's DNS names and IP addresses. The identity trusts only machines; a server for programs must add
// program_authorities(). Fails with InvalidName if `name` is empty or too long, or a host is not a valid name or
// address.
Result<Identity> machine_identity(const SiteKeys& keys, const std::string& name, const std::vector<std::string>& hosts);

// Create a client certificate whose identity trusts the site's machines. A local_identity() never expires.
Result<Identity> program_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> reader_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> local_identity(const SiteKeys& keys, const std::string& name, const std::string& machine_id);

}  // namespace clus::net
