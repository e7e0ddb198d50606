#pragma once
// The votes of a real cluster are those of its site: the members of etcd. The cluster reports them and never changes
// them. It can only be changed while they have a majority, so it has quorum while one of its nodes is up.
//
// The keeper's daemon stores the voters in site/voters, and the keeper copies them to each cluster's run/quorum.
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "membership/quorum.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/transaction.hpp"

namespace clus::model {

struct SiteVoters {
  std::vector<std::string> all{};   // names of machines, in the order in which they joined
  std::vector<std::string> down{};  // those of them whose member of etcd does not answer

  bool has(const std::string& machine) const;
  bool is_up(const std::string& machine) const;
  std::size_t needed() const { return membership::majority_of(static_cast<std::uint32_t>(all.size())); }
  std::size_t may_fail() const;
  bool operator==(const SiteVoters&) const = default;
};

void put_voters(Record& row, const SiteVoters& voters);
SiteVoters voters_in(const Record& row);

// Nothing: the site has no runner, or had an older daemon until now.
std::optional<SiteVoters> read_site_voters(Transaction& tx);

// The row of a real cluster gets this value once, when all daemons know it. Until then the cluster counts its own votes.
inline constexpr char kSiteVotesValue[] = "SiteVotes";
inline bool has_site_votes(const Record& cluster) { return cluster.number(kSiteVotesValue) != 0; }
bool has_site_votes(Transaction& tx, const std::string& cluster_id);

// Gives a cluster these voters. reconcile() has to follow.
void take_site_voters(Transaction& tx, const std::string& cluster_id, const SiteVoters& voters);

inline constexpr char kShareWitnessType[] = "File Share Witness";

// The voters as one cluster sees them.
class SiteVotes {
 public:
  static std::optional<SiteVotes> read(Transaction& tx, const std::string& cluster_id);  // nothing: it counts its own

  const SiteVoters& voters() const { return voters_; }
  bool is_node(const std::string& machine) const;
  std::vector<std::string> voters_beside_nodes() const;
  std::uint32_t weight_of(std::uint32_t node) const;  // 1 for a voter, also while it is down

  // Returns the voter that a resource represents as the witness: the host of its SharePath, or else the first that is
  // no node. Empty: there is none.
  std::string voter_of(const std::string& resource_id) const;
  std::string voter_of_witness() const;

  // Why the resource cannot be the witness, and why it cannot be online as such.
  Objection objection_to_choice(const std::string& resource_id) const;
  Objection objection_to_online(const std::string& resource_id) const;

  // Whether the cluster goes on without a node or a voter. An evicted machine keeps its vote.
  bool outlives_loss_of(const std::string& machine) const;
  bool outlives_eviction_of(const std::string& machine) const;
  std::string machine_of(std::uint32_t node) const;  // empty: there is no such node

  // What threatens the cluster, each with its remedy.
  std::vector<std::string> warnings() const;

 private:
  struct Node {
    std::uint32_t number;
    std::string name;
    bool is_up;
  };

  SiteVotes(Transaction& tx, const std::string& cluster_id);

  Transaction* tx_;
  std::string cluster_id_;
  SiteVoters voters_;
  std::vector<Node> nodes_;
};

// Returns whether the resource is the witness, and represents a voter.
bool represents_voter(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Returns the host in the SharePath of a File Share Witness; empty for any other resource.
std::string share_host_of(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Refuses, with the remedy, what the registry now says if it is untrue: a node's NodeWeight, or the quorum type and witness.
Status check_weight(Transaction& tx, const std::string& cluster_id, std::uint32_t node);
Status check_quorum_choice(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
