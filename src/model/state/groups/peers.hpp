#pragma once
// Peers are the groups of one anti-affinity class or affinity rule.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "failover/place.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Tracks within one transaction where the groups of a class or rule run. Reads a group once, and again only after
// note_change(), so that planning all the groups takes linear time.
class Peers {
 public:
  Peers(Transaction& tx, const std::string& cluster_id, std::vector<std::string> groups);

  const std::vector<std::string>& groups() const { return groups_; }

  // Records that a row of one of the groups, or of one of its resources, was written.
  void note_change(const std::string& group_id);

  // Returns the nodes on which the groups other than `but` run, in ascending order. A moving group counts on its target
  // node. A group does not count if all its resources are offline or its node is down.
  std::vector<failover::NodeNumber> hosts(const std::string& but);

  // Returns the groups that have not been woken, or have changed since.
  const std::set<std::string>& unwoken() const { return unwoken_; }
  void note_woken(const std::string& group_id) { unwoken_.erase(group_id); }

 private:
  void uncount(const std::string& group_id);
  void count_all_but(const std::string& but);

  Transaction& tx_;
  const std::string& cluster_id_;
  const std::vector<std::string> groups_;
  std::set<std::string> uncounted_, unwoken_;
  std::map<std::string, failover::NodeNumber> host_of_;  // the counted groups that are not offline
  std::map<failover::NodeNumber, std::size_t> groups_on_;
};

}  // namespace clus::model
