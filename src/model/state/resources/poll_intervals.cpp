#include "model/state/resources/poll_intervals.hpp"

#include "failover/group.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {

PollIntervals poll_intervals(Transaction& tx, const std::string& cluster_id, const Record& key) {
  const Record type =
      tx.read(keys::reg_object(cluster_id, ObjectKind::ResourceType, key.text("Type"))).value_or(Record{});
  const auto interval_ms = [&](const char* property) {
    const std::uint32_t own_ms = number_of(key, ObjectKind::Resource, property);
    return own_ms != failover::kUnlimited ? own_ms : number_of(type, ObjectKind::ResourceType, property);
  };
  return {interval_ms("LooksAlivePollInterval"), interval_ms("IsAlivePollInterval")};
}

}  // namespace clus::model
