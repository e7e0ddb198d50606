#pragma once
// Once all daemons support it, the votes of a real cluster are those of its site's etcd members. The cluster reports
// these votes, and never changes them. The cluster's state can change only while etcd has a majority, so the cluster
// has quorum whenever one of its nodes is up.
//
// The elected daemon (the keeper) stores the voters in site/voters, and copies them to each cluster's row run/quorum.
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "membership/quorum.hpp"
#include "model/ground/transaction.hpp"
#include "model/state/addresses/address_resources.hpp"

namespace clus::model {

struct SiteVoters {
  std::vector<std::string> all{};   // machine names of all voters, in the order in which they joined
  std::vector<std::string> down{};  // voters whose etcd member does not answer

  bool has(const std::string& machine) const;
  bool is_up(const std::string& machine) const;
  std::size_t needed() const { return membership::majority_of(static_cast<std::uint32_t>(all.size())); }
  std::size_t may_fail() const;
  bool operator==(const SiteVoters&) const = default;
};

void put_voters(Record& row, const SiteVoters& voters);
SiteVoters voters_in(const Record& row);

// Returns the machines that are voting members of etcd. Returns nothing if no daemon has published them, as when no
// machine is set up to run real resources.
std::optional<SiteVoters> read_site_voters(Transaction& tx);

// Flag in a real cluster's row: the cluster uses etcd's votes instead of counting its own. Set once, when all daemons
// support it.
inline constexpr char kSiteVotesValue[] = "SiteVotes";
inline bool has_site_votes(const Record& cluster) { return cluster.number(kSiteVotesValue) != 0; }
bool has_site_votes(Transaction& tx, const std::string& cluster_id);

// Copies the list of etcd voters into a cluster's state, and makes the cluster use these votes for quorum. The caller
// must then call reconcile().
void take_site_voters(Transaction& tx, const std::string& cluster_id, const SiteVoters& voters);

inline constexpr char kShareWitnessType[] = "File Share Witness";

// Relates the site's etcd voters to the nodes and the witness of one real cluster.
class SiteVotes {
 public:
  // Reads how etcd's voters map to a cluster's nodes. Returns nothing if the cluster counts its own votes instead.
  static std::optional<SiteVotes> read(Transaction& tx, const std::string& cluster_id);

  const SiteVoters& voters() const { return voters_; }
  bool is_node(const std::string& machine) const;
  std::vector<std::string> voters_beside_nodes() const;
  // Returns 1 if the node's machine is an etcd voter, even while down, and otherwise 0.
  std::uint32_t weight_of(std::uint32_t node) const;

  // Returns the etcd voter that a resource would represent as the witness: the host in its SharePath if that is a voter
  // but not a node, or else the first such voter. Returns an empty string if all voters are nodes.
  std::string voter_of(const std::string& resource_id) const;
  std::string voter_of_witness() const;

  // Rejects the resource as the witness if it has no etcd voter to represent, and the number of voters is even.
  Rejection objection_to_choice(const std::string& resource_id) const;
  // Returns why the resource cannot be online as the witness, for example because the voter that it represents is down.
  Rejection objection_to_online(const std::string& resource_id) const;

  // Returns whether the cluster keeps running if `machine` fails: another node is up, and the voters keep their
  // majority.
  bool outlives_loss_of(const std::string& machine) const;
  // Returns whether the cluster keeps running if `machine` is evicted, which only needs another node to be up. An
  // evicted machine keeps its etcd vote.
  bool outlives_eviction_of(const std::string& machine) const;
  std::string machine_of(std::uint32_t node) const;  // returns an empty string for an unknown node number

  // Returns warnings that the cluster has too few voters to tolerate failures, each with its remedy.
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

// Returns whether the resource is the cluster's witness, and stands for an etcd voter that is not a node.
bool represents_voter(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Returns the host in the SharePath of a File Share Witness; empty for any other resource.
std::string share_host_of(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Fails, with the remedy, if a node's NodeWeight in the registry contradicts whether its machine is an etcd voter.
Status check_weight(Transaction& tx, const std::string& cluster_id, std::uint32_t node);
// Fails, with the remedy, if the quorum type or witness in the registry does not fit the site's etcd voters.
Status check_quorum_choice(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
