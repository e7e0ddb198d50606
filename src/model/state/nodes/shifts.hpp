#pragma once
// The leases of runners, the processes that run the resources of real clusters. See docs/design/multi-machine.md.
//
// A `Shift` is one lease of a machine's runner. The runner opens the lease, and closes it after stopping all resources.
// A daemon closes the lease if renewals cease. Once a lease is closed, its resources no longer run, except for those
// that require fencing. A machine without a lease row has no runner.
#include <optional>
#include <string>
#include <string_view>

#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr Millis kDefaultHold_ms = 5'000, kShortestHold_ms = 2'500, kLongestHold_ms = 240'000;

// One lease of the process that runs real resources on a machine.
struct Shift {
  std::string machine{};
  std::string id{};
  bool is_open = false;
  bool is_ending = false;  // the lease holder is stopping all resources, and releases each lock after its stop

  bool takes_orders() const { return is_open && !is_ending; }
  bool operator==(const Shift&) const = default;
};

// Serializes a lease. Equal leases produce identical bytes, so a store transaction can compare the bytes in a guard.
std::string encode_shift(const Shift& shift);
std::optional<Shift> decode_shift(std::string_view bytes);

// Returns a machine's latest lease, open or closed. The transaction commits only if the lease row is unchanged.
std::optional<Shift> shift_of(Transaction& tx, const std::string& machine);

// Flag in the row of a real cluster, which runs actual services instead of simulating them. Fixed when the cluster is
// created.
inline constexpr char kRealValue[] = "Real";
inline bool is_real(const Record& cluster) { return cluster.number(kRealValue) != 0; }
bool is_real(Transaction& tx, const std::string& cluster_id);

// Returns whether `machine` is a node of the cluster.
bool has_machine(Transaction& tx, const std::string& cluster_id, const std::string& machine);

}  // namespace clus::model
