#include "model/ground/key_use.hpp"

#include "model/ground/keys.hpp"

namespace clus::model::keys {

Use use_of(std::string_view key) {
  if (key == kSeq || key == kAddressesSeq) return Use::Signature;
  for (const std::string_view prefix : {kAttempts, kAskedNodes, kTurns, kClusters, kHosts, kFaultHistory}) {
    if (key.starts_with(prefix)) return Use::Running;
  }
  const std::size_t first = key.find('/'), second = key.find('/', first + 1);
  if (second == std::string_view::npos) return Use::Data;
  const std::string_view id = key.substr(first + 1, second - first - 1);
  if (key.starts_with(seq(id))) return Use::Signature;
  if (key.starts_with(indexes(id))) return Use::Index;
  for (const std::string& prefix :
       {run_nodes(id), run_groups(id), run_resources(id), run_quorum(id), roll(id), agenda(id), histories(id)}) {
    if (key.starts_with(prefix)) return Use::Running;
  }
  return Use::Data;
}

}  // namespace clus::model::keys
