#include "node/access/certificate_list.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "base/text.hpp"
#include "certificates/site_certificates.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

constexpr char kIssuedSerials[] = "site/issued/", kRevokedSerials[] = "site/revoked/";
constexpr char kRevokedNames[] = "site/revoked-names/";

void put_entry(store::Store& store, const std::string& key, const ListedCertificate& entry) {
  constexpr int kTries = 3;
  const std::string text = nlohmann::json(entry).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  for (int tries = 1;; ++tries) {
    const Error error = store.txn({.then = {store::Put{key, text}}}).error();
    if (error != Error::OutcomeUnknown || tries == kTries) return must(Status(error));
  }
}

// Parses a certificate's entry. A damaged entry yields empty fields instead of an error, so that it does not block
// revocations.
ListedCertificate decode_entry(const std::string& text) {
  try {
    return nlohmann::json::parse(text).get<ListedCertificate>();
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

// Returns the entries below `prefix`, indexed by the rest of their keys.
std::map<std::string, ListedCertificate> entries_below(store::Store& store, const std::string& prefix) {
  std::map<std::string, ListedCertificate> entries;
  for (const store::Kv& row : must(store.range(store::below(prefix))).kvs)
    entries[row.key.substr(prefix.size())] = decode_entry(row.value);
  return entries;
}

// Sets the entry's revocation time, unless it is already revoked.
void mark_revoked(ListedCertificate& entry, Millis now_ms) {
  if (entry.revoked_ms == 0) entry.revoked_ms = std::max<Millis>(now_ms, 1);
}

ListedCertificate put_revoked(store::Store& store, ListedCertificate entry, Millis now_ms) {
  mark_revoked(entry, now_ms);
  put_entry(store, kRevokedSerials + entry.serial, entry);
  return entry;
}

}  // namespace

ListedCertificate entry_for(const net::CertificateFacts& certificate) {
  return {.serial = certificate.serial,
          .name = certificate.name,
          .right = net::holder_of(certificate) == net::Holder::Reader ? "read" : "change",
          .expires_ms = certificate.expires_ms};
}

Result<bool> is_revoked(store::Store& store, const net::CertificateFacts& certificate) {
  const auto found = store.txn({.then = {store::Range{kRevokedSerials + certificate.serial},
                                         store::Range{kRevokedNames + fold_case(certificate.name)},
                                         store::Range{kIssuedSerials + certificate.serial}}});
  if (!found) return found.error();
  const auto has = [&](std::size_t read) { return std::get<store::RangeResult>(found->responses[read]).count != 0; };
  return has(0) || (has(1) && !has(2));
}

std::vector<ListedCertificate> list_certificates(store::Store& store) {
  auto by_serial = entries_below(store, kRevokedSerials);
  for (auto& [serial, entry] : by_serial) mark_revoked(entry, 0);
  by_serial.merge(entries_below(store, kIssuedSerials));
  std::vector<ListedCertificate> list;
  for (const auto& [serial, entry] : by_serial) list.emplace_back(entry).serial = serial;
  for (auto& [name, entry] : entries_below(store, kRevokedNames)) {
    if (entry.name.empty()) entry.name = name;
    mark_revoked(entry, 0);
    list.push_back(entry);
  }
  std::ranges::sort(list, {}, [](const ListedCertificate& entry) {
    return std::tuple(fold_case(entry.name), entry.issued_ms, entry.serial);
  });
  return list;
}

void list_as_issued(store::Store& store, ListedCertificate certificate, Millis now_ms) {
  certificate.issued_ms = now_ms;
  put_entry(store, kIssuedSerials + certificate.serial, certificate);
}

ListedCertificate revoke_certificate(store::Store& store, ListedCertificate certificate, Millis now_ms) {
  for (const ListedCertificate& listed : list_certificates(store)) {
    if (listed.serial == certificate.serial) certificate = listed;
  }
  return put_revoked(store, std::move(certificate), now_ms);
}

std::vector<ListedCertificate> revoke_name(store::Store& store, const std::string& name, Millis now_ms) {
  ListedCertificate unlisted{.name = name};
  mark_revoked(unlisted, now_ms);
  put_entry(store, kRevokedNames + fold_case(name), unlisted);
  std::vector<ListedCertificate> revoked;
  for (const ListedCertificate& listed : list_certificates(store)) {
    if (!listed.serial.empty() && same_folded(listed.name, name)) revoked.push_back(put_revoked(store, listed, now_ms));
  }
  return revoked;
}

}  // namespace clus::node
