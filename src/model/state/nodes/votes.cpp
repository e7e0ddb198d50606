#include "model/state/nodes/votes.hpp"

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"

namespace clus::model {

std::set<std::uint32_t> weightless_nodes(Transaction& tx, const std::string& cluster_id) {
  std::set<std::uint32_t> numbers;
  for (const std::string& key : tx.find_keys(indexes::kWeightlessNodes, cluster_id, {"0"}))
    numbers.insert(stored_number(std::string_view(key).substr(key.rfind('\x01') + 1)));
  return numbers;
}

std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id) {
  const std::set<std::uint32_t> weightless = weightless_nodes(tx, cluster_id);
  std::vector<Voter> voters;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    const std::uint32_t number = number_at(key);
    const std::uint32_t weight = weightless.contains(number) ? 0 : 1;
    voters.push_back({number, weight, vote_in(row), state_of(row) == NodeState::Up});
  }
  return voters;
}

}  // namespace clus::model
