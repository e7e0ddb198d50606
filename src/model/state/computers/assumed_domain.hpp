#pragma once
// A domain that a cluster has only from a distinguished name or from a later account is assumed. Outside strict mode,
// a computer of another domain can join such a cluster.
#include <string>

#include "model/keys.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr char kAssumedDomain[] = "AssumedDomain";  // in the cluster's row

inline void note_assumed_domain(Transaction& tx, const std::string& cluster_id, const std::string& domain) {
  auto cluster = tx.read(keys::cluster(cluster_id));
  if (!cluster) return;
  cluster->set_text(kAssumedDomain, domain);
  tx.write(keys::cluster(cluster_id), *cluster);
}

inline bool is_assumed_domain(Transaction& tx, const std::string& cluster_id, const std::string& domain) {
  return !domain.empty() && tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(kAssumedDomain) == domain;
}

}  // namespace clus::model
