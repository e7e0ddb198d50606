#pragma once
// The certificates of programs that a site knows of. Each value is a ListedCertificate as JSON.
//
//   site/issued/<SERIAL>         "clusnode certificate" has written it
//   site/revoked/<SERIAL>        it counts no more
//   site/revoked-names/<NAME>    of this name, only certificates below site/issued/ count
//
// A certificate does not say when it was made, and older versions kept no list. So the last key is what ends theirs, and
// still lets the name have a new one.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "net/certificate_facts.hpp"
#include "store/store.hpp"

namespace clus::node {

// What is not known is empty or 0.
struct ListedCertificate {
  std::string serial{};  // empty: all certificates of the name that are not listed
  std::string name{};
  std::string right{};  // "read" or "change"
  Millis issued_ms = 0, expires_ms = 0;
  Millis revoked_ms = 0;  // 0: it is not revoked
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ListedCertificate, serial, name, right, issued_ms, expires_ms, revoked_ms)

ListedCertificate entry_for(const net::CertificateFacts& certificate);

Result<bool> is_revoked(store::Store& store, const net::CertificateFacts& certificate);

// The others throw a Refusal, and may be repeated then.
std::vector<ListedCertificate> list_certificates(store::Store& store);  // by name, the oldest first
void list_as_issued(store::Store& store, ListedCertificate certificate, Millis now_ms);

// Returns the certificate as it is listed now. The list need not have known it.
ListedCertificate revoke_certificate(store::Store& store, ListedCertificate certificate, Millis now_ms);

// Revokes all certificates that the name has now, in any case of its letters. Returns those that were listed.
std::vector<ListedCertificate> revoke_name(store::Store& store, const std::string& name, Millis now_ms);

}  // namespace clus::node
