#pragma once
// Records that a cluster's domain is only assumed: it came from a distinguished name, or from a computer account that
// was added later. Outside strict mode, a computer from another domain may join such a cluster.
#include <string>

#include "model/keys.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Name of the value in the cluster's row that holds the domain.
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
