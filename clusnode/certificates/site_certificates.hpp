#pragma once
// Creates the TLS certificates of a site: a set of machines that share a secret, the site key. Each machine derives the
// same certificate authorities (CAs) from that key, and signs its own certificates.
//
// Machines and each kind of client program have separate CAs, so a server can choose which kinds to trust. etcd trusts
// only the machines' CA, so programs must go through a daemon.
#include <chrono>
#include <string>
#include <vector>

#include "certificates/site_key.hpp"
#include "net/certificate_facts.hpp"
#include "net/tls/identity.hpp"

namespace clus::net {

enum class Holder {
  Machine,
  Program,       // a client program on any computer
  Reader,        // a client program with read-only access
  LocalProgram,  // a client program whose certificate only one machine accepts
};

// Returns whether a certificate belongs to a machine or to which kind of client program, judged by its issuer's name.
// An unknown issuer gives Reader, the least privileged.
Holder holder_of(const CertificateFacts& certificate);

// Returns, as PEM text, the CA certificates that sign the certificates of client programs: one CA per key in `keys`.
// The next two functions serve read-only and local programs.
std::string program_authorities(const SiteKeys& keys);
std::string reader_authorities(const SiteKeys& keys);
std::string local_authorities(const SiteKeys& keys, const std::string& machine_id);

// Creates a machine's TLS credentials, for use as both server and client. The certificate never expires, and lists the
// DNS names and IP addresses in `hosts`. The result trusts only other machines; to accept client programs, add
// program_authorities(). Fails with InvalidName for an empty or too long `name`, or an invalid host.
Result<Identity> machine_identity(const SiteKeys& keys, const std::string& name, const std::vector<std::string>& hosts);

// These functions create a client program's TLS credentials: a certificate, its key, and the CAs for verifying servers.
// The certificate of local_identity() never expires.
Result<Identity> program_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> reader_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> local_identity(const SiteKeys& keys, const std::string& name, const std::string& machine_id);

}  // namespace clus::net
