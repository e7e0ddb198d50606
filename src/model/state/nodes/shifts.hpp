#pragma once
// Real clusters, and the shifts of the runners that run their resources. docs/design/multi-machine.md
//
// A shift is one life of a machine's runner. The runner opens it. It is closed by the runner once that has stopped
// everything, or by a daemon that has seen its renewals stand still. Nothing of a closed shift runs any more, but for
// what an agent has left in the kernel. A machine without a row has no runner.
#include <optional>
#include <string>
#include <string_view>

#include "model/transaction.hpp"

namespace clus::model {

inline constexpr Millis kDefaultHold_ms = 5'000, kShortestHold_ms = 2'500, kLongestHold_ms = 240'000;

struct Shift {
  std::string machine{};  // its name
  std::string id{};
  bool is_open = false;
  bool is_ending = false;  // its runner stops everything, and frees each lock when it has

  bool takes_orders() const { return is_open && !is_ending; }
  bool operator==(const Shift&) const = default;
};

// Equal shifts have equal bytes, so a transaction of the store can be guarded by them.
std::string encode_shift(const Shift& shift);
std::optional<Shift> decode_shift(std::string_view bytes);

// Returns the last shift of a machine. The transaction is committed only while that holds.
std::optional<Shift> shift_of(Transaction& tx, const std::string& machine);

// The row of a cluster says for good whether it is real.
inline constexpr char kRealValue[] = "Real";
inline bool is_real(const Record& cluster) { return cluster.number(kRealValue) != 0; }
bool is_real(Transaction& tx, const std::string& cluster_id);

bool has_machine(Transaction& tx, const std::string& cluster_id, const std::string& machine);  // as a node

}  // namespace clus::model
