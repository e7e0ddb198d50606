#pragma once
// When the interfaces of a real cluster last got their link back. Failback waits until a link has lasted.
#include <cstdint>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

inline constexpr char kLinkReturnValue[] = "LinkReturned";
inline constexpr Millis kLinkTrial_ms = 60'000;

void note_link_return(Record& interface, Millis now_ms);

// Returns when the link of a node to the network of an address resource will have lasted; 0: it has.
Millis end_of_link_trial(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                         std::uint32_t node, Millis now_ms);

}  // namespace clus::model
