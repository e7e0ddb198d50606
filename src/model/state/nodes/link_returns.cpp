#include "model/state/nodes/link_returns.hpp"

#include <algorithm>
#include <cstdlib>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"

namespace clus::model {

void note_link_return(Record& interface, Millis now_ms) { put_time(interface, kLinkReturnValue, now_ms); }

Millis end_of_link_trial(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                         std::uint32_t node, Millis now_ms) {
  const std::string named = tx.read(keys::reg_parameters(cluster_id, resource_id)).value_or(Record{}).text("Network");
  Millis end_ms = 0;
  for (const auto& [key, record] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface))) {
    const Millis returned_ms = time_in(record, kLinkReturnValue);
    // Skip links that returned long ago, and times far in the future, which were stored before the clock was set back.
    if (returned_ms == 0 || std::abs(now_ms - returned_ms) >= kLinkTrial_ms) continue;
    if (record.text("Node") != std::to_string(node)) continue;
    const auto network = tx.read(keys::reg_object(cluster_id, ObjectKind::Network, record.text("Network")));
    if (network && (same_name(network->text("Name"), named) || same_name(network->name, named)))
      end_ms = std::max(end_ms, returned_ms + kLinkTrial_ms);
  }
  return end_ms;
}

}  // namespace clus::model
