#pragma once
// What the run-time row of a real resource holds beside its order. docs/design/multi-machine.md
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "failover/group.hpp"
#include "model/record.hpp"

namespace clus::model {

// The kind of runner that real resources have, from their making to their end.
inline constexpr char kMachineRunner[] = "machine";

// Returns whether resources of this type are real in a real cluster.
bool is_real_type(std::string_view type);
bool is_real_resource(const Record& row);

// Flags of resources that were created since 0.4.0, so that older ones keep their waits. The first is for an agent, until
// a runner has read its metadata. The second is for a service or an application: see Assignment::first_check_ms.
inline constexpr char kLacksTimeouts[] = "LacksTimeouts", kLimitsFirstCheck[] = "LimitsFirstCheck";
inline constexpr char kNeverStarted[] = "NeverStarted";  // likewise for an agent, until a start has succeeded

// Why the open start waits; empty: it does not. A start that waits has no deadline.
std::string wait_in(const Record& row);
void put_wait(Record& row, const std::string& why);

// What a resource came online with. It keeps that while it moves, until it is offline by wish or a start fails. Its
// properties may say something else by then.
struct Taken {
  std::string address{}, label{};  // of an address, and of a name
  failover::NodeNumber node = 0;   // 0: it has nothing
};
Taken taken_in(const Record& row);
void put_taken(Record& row, const Taken& taken);

// What the runner has said of the registration of a name that is online.
inline constexpr char kStatusDns[] = "StatusDNS";
std::uint32_t dns_status_in(const Record& row);
void put_dns_status(Record& row, std::uint32_t status);

// Removes those of these values that have ended with the state or the order of the resource.
void forget_what_has_ended(Record& row, const failover::Resource& resource);

}  // namespace clus::model
