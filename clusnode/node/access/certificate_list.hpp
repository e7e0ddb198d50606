#pragma once
// The site's list of issued and revoked client certificates. Each value is a ListedCertificate as JSON.
//
//   site/issued/<SERIAL>         issued by "clusnode certificate"
//   site/revoked/<SERIAL>        revoked
//   site/revoked-names/<NAME>    certificates with this name are valid only if listed in site/issued/
//
// Certificates carry no issue date, and a valid one need not be listed. The last key therefore revokes a name's
// unlisted certificates, while a new certificate can still reuse the name.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "net/certificate_facts.hpp"
#include "store/store.hpp"

namespace clus::node {

// A client certificate in the site's list. Unknown fields are empty or 0.
struct ListedCertificate {
  std::string serial{};  // empty for the entry that revokes all unlisted certificates with this name
  std::string name{};
  std::string right{};  // the access right: "read" or "change"
  Millis issued_ms = 0, expires_ms = 0;
  Millis revoked_ms = 0;  // 0 if not revoked
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ListedCertificate, serial, name, right, issued_ms, expires_ms, revoked_ms)

ListedCertificate entry_for(const net::CertificateFacts& certificate);

Result<bool> is_revoked(store::Store& store, const net::CertificateFacts& certificate);

// Returns all issued and revoked certificates, sorted by name and age. Throws a Refusal on failure, like the functions
// below; all can be retried.
std::vector<ListedCertificate> list_certificates(store::Store& store);
void list_as_issued(store::Store& store, ListedCertificate certificate, Millis now_ms);

// Revokes a certificate by its serial number, even an unlisted one, and returns its new list entry.
ListedCertificate revoke_certificate(store::Store& store, ListedCertificate certificate, Millis now_ms);

// Revokes all certificates issued so far with this name, ignoring case. Returns the listed ones.
std::vector<ListedCertificate> revoke_name(store::Store& store, const std::string& name, Millis now_ms);

}  // namespace clus::node
