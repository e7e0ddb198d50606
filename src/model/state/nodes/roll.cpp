#include "model/state/nodes/roll.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "model/keys.hpp"
#include "model/state/nodes/changed_nodes.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"

namespace clus::model {
namespace {

constexpr char kRollRevision[] = "Revision", kRollSignature[] = "Signature";
constexpr char kRollNodes[] = "Nodes";  // a byte for each number
constexpr unsigned kIsMember = 1, kHasWeight = 2, kHasVote = 4, kIsUp = 8;

Voter voter_of(std::uint32_t number, const Record* key, const Record& row) {
  return {number, key ? std::min(key->number(kNodeWeight, 1), 1U) : 0, vote_in(row), state_of(row) == NodeState::Up};
}

void enter(std::string& roll, const Voter& voter) {
  if (roll.size() <= voter.number) roll.resize(voter.number + std::size_t{1});
  roll[voter.number] = static_cast<char>(kIsMember | (voter.weight != 0 ? kHasWeight : 0) |
                                         (voter.vote != 0 ? kHasVote : 0) | (voter.up ? kIsUp : 0));
}

std::vector<Voter> voters_in(const std::string& roll) {
  std::vector<Voter> voters;
  voters.reserve(roll.size());
  for (std::uint32_t number = 0; number < roll.size(); ++number) {
    const auto has = [&](unsigned bit) { return (static_cast<unsigned char>(roll[number]) & bit) != 0; };
    if (has(kIsMember)) voters.push_back({number, has(kHasWeight) ? 1U : 0U, has(kHasVote) ? 1U : 0U, has(kIsUp)});
  }
  return voters;
}

}  // namespace

std::vector<Voter> read_voters(Transaction& tx, const std::string& cluster_id) {
  std::map<std::string, Record> records;  // by number
  for (auto& [key, record] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Node)))
    records.emplace(key.substr(key.rfind('\x01') + 1), std::move(record));
  std::vector<Voter> voters;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    const std::uint32_t number = number_at(key);
    const auto record = records.find(std::to_string(number));
    voters.push_back(voter_of(number, record == records.end() ? nullptr : &record->second, row));
  }
  return voters;
}

std::vector<Voter> voters_by_roll(Transaction& tx, store::Store& store, const std::string& cluster_id,
                                  std::uint32_t written) {
  const Record stored = tx.read(keys::roll(cluster_id)).value_or(Record{});
  const Value* const nodes = stored.find(kRollNodes);
  const Value* const signature = stored.find(kRollSignature);
  if (!nodes || !signature) return read_voters(tx, cluster_id);
  const SignedRevision made{static_cast<store::Revision>(stored.big(kRollRevision)), signature->data};
  auto changed = changed_nodes(store, cluster_id, made, last_commit(tx, cluster_id), nodes->data.size());
  if (!changed) return read_voters(tx, cluster_id);
  if (written != 0) changed->insert(written);
  std::string roll = nodes->data;
  for (const std::uint32_t number : *changed) {
    const auto key = tx.read(keys::reg(cluster_id, node_path(number)));
    if (const auto row = tx.read(keys::run_node(cluster_id, number)))
      enter(roll, voter_of(number, key ? &*key : nullptr, *row));
    else if (number < roll.size())
      roll[number] = '\0';
  }
  return voters_in(roll);
}

void write_roll(Transaction& tx, const std::string& cluster_id, const std::vector<Voter>& voters) {
  std::string nodes;
  for (const Voter& voter : voters) enter(nodes, voter);
  SignedRevision made = last_commit(tx, cluster_id);
  Record roll;
  roll.set_big(kRollRevision, static_cast<std::uint64_t>(made.revision));
  roll.set(kRollSignature, ValueType::Binary, std::move(made.signature));
  roll.set(kRollNodes, ValueType::Binary, std::move(nodes));
  tx.write(keys::roll(cluster_id), roll);
}

}  // namespace clus::model
