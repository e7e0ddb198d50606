#pragma once
// The certificates of a site. Whoever has its key derives the same authorities from it, and signs for himself. Each
// kind of holder has an authority of its own, so a server that does not know a kind refuses it. etcd members trust that
// of machines alone: they are out of reach for programs, which have to ask a daemon.
#include <chrono>
#include <string>
#include <vector>

#include "net/certificate_facts.hpp"
#include "net/tls/identity.hpp"
#include "net/tls/site_key.hpp"

namespace clus::net {

enum class Holder {
  Machine,
  Program,       // elsewhere
  Reader,        // a program elsewhere that may only read
  LocalProgram,  // on one machine, which alone trusts this authority
};

// Returns whose authority the certificate names. One that is not known gives Reader.
Holder holder_of(const CertificateFacts& certificate);

// PEM text, with one certificate for each key.
std::string program_authorities(const SiteKeys& keys);
std::string reader_authorities(const SiteKeys& keys);
std::string local_authorities(const SiteKeys& keys, const std::string& machine_id);

// A new certificate for a server and client, which does not expire, signed by the first key. `hosts` are the names
// and numeric addresses at which others reach the machine. It trusts machines; a server for programs adds
// program_authorities(). InvalidName, with a cause: a name is empty or too long, or a host is no name of one.
Result<Identity> machine_identity(const SiteKeys& keys, const std::string& name, const std::vector<std::string>& hosts);

// A new certificate for a client, which trusts machines. A local one does not expire.
Result<Identity> program_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> reader_identity(const SiteKeys& keys, const std::string& name, std::chrono::days valid);
Result<Identity> local_identity(const SiteKeys& keys, const std::string& name, const std::string& machine_id);

}  // namespace clus::net
