#pragma once
// Records when each interface of a real cluster last regained its link. Failback waits until the link has been stable
// for kLinkTrial_ms.
#include <cstdint>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr char kLinkReturnValue[] = "LinkReturned";
inline constexpr Millis kLinkTrial_ms = 60'000;

void note_link_return(Record& interface, Millis now_ms);

// Returns the time from which the link of `node` to the network of an address resource counts as stable, or 0 if it
// already does.
Millis end_of_link_trial(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                         std::uint32_t node, Millis now_ms);

}  // namespace clus::model
