#pragma once
// Additional values in the run-time row of a real resource, which runs on a machine instead of being simulated. See
// docs/design/multi-machine.md.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "failover/group.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

// Marks a resource as really run by a machine rather than simulated. A resource of a built-in type keeps this mark from
// creation to deletion.
inline constexpr char kMachineRunner[] = "machine";

// Returns whether a real cluster actually runs resources of this built-in type, rather than simulating them.
bool is_real_type(std::string_view type);
bool is_real_resource(const Record& row);

// Flags in the row of a real resource. kLacksTimeouts: the OCF agent's timeouts have not yet been read from its
// metadata. kLimitsFirstCheck: unless PendingTimeout is set, the service or application has a fixed time to pass its
// first health check. A resource with neither flag keeps its timeouts.
inline constexpr char kLacksTimeouts[] = "LacksTimeouts", kLimitsFirstCheck[] = "LimitsFirstCheck";
// Flags a new OCF agent or systemd unit until its first successful start.
inline constexpr char kNeverStarted[] = "NeverStarted";
// The end of an OCF agent's OCF_RESOURCE_INSTANCE, which never changes: the resource's ID. A row without this value
// gets the end of its lock's name at the next successful start, because that is the name under which it has run.
inline constexpr char kInstance[] = "Instance";

// Returns the message that explains why a real resource's start is being delayed, or an empty string if it is not. A
// delayed start has no deadline.
std::string wait_in(const Record& row);
void put_wait(Record& row, const std::string& why);

// The address or name with which a resource came online, even if its properties have changed since. Kept during moves,
// and cleared when the resource is taken offline on request or a start fails.
struct Taken {
  std::string address{}, label{};  // IP address of an address resource; DNS label of a name resource
  failover::NodeNumber node = 0;   // node on which the resource came online; 0 if nothing is recorded
};
Taken taken_in(const Record& row);
void put_taken(Record& row, const Taken& taken);

// Value in the row of an online network name: the result of its DNS registration.
inline constexpr char kStatusDns[] = "StatusDNS";
std::uint32_t dns_status_in(const Record& row);
void put_dns_status(Record& row, std::uint32_t status);

// Removes obsolete values from a real resource's row: the reason for a delayed start once the delay is over, the DNS
// status unless online, and the recorded address or name after a failed start or requested stop.
void forget_what_has_ended(Record& row, const failover::Resource& resource);

}  // namespace clus::model
