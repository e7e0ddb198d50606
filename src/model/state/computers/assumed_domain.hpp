#pragma once
// Marks a cluster whose DNS domain is that of a later computer account, rather than that of its nodes. A computer from
// another domain or a workgroup may join such a cluster.
#include <string>

#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Name of the field in a cluster's stored record that holds its inferred DNS domain.
inline constexpr char kAssumedDomain[] = "AssumedDomain";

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
