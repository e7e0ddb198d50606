#include "model/state/nodes/votes.hpp"

#include <set>

#include "model/keys.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"

namespace clus::model {

std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id) {
  std::set<std::string> weightless;  // by number
  for (const std::string& key : tx.find_keys(indexes::kWeightlessNodes, cluster_id, {"0"}))
    weightless.insert(key.substr(key.rfind('\x01') + 1));
  std::vector<Voter> voters;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    const std::uint32_t number = number_at(key);
    const std::uint32_t weight = !weightless.empty() && weightless.contains(std::to_string(number)) ? 0 : 1;
    voters.push_back({number, weight, vote_in(row), state_of(row) == NodeState::Up});
  }
  return voters;
}

}  // namespace clus::model
