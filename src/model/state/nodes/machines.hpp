#pragma once
// What the machines of a site say of themselves in their alive keys and shifts, and what the rows of their nodes keep of it.
#include <cstdint>
#include <optional>
#include <string>

#include "model/state/nodes/shifts.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Machines and programs work together while they agree on it. What only adds to the state leaves it as it is.
inline constexpr std::uint32_t kSiteFormat = 1;

struct Alive {
  std::string machine_id{};
  std::string boot{};     // changes when the machine starts, and not when its daemon does
  std::string version{};  // of its clusnode
  std::uint32_t format = kSiteFormat;

  // What the row of its node keeps. Another machine of the same name counts as another boot.
  std::string boot_mark() const { return machine_id + '/' + boot; }
};
std::string encode_alive(const std::string& machine, const Alive& alive);

struct Presence {
  std::optional<Alive> alive{};

  // When it last took its key, so that two absences can be told apart. 0: the site does not know it.
  store::Revision arrived = 0;

  // These two only for the machine of a node. With a shift, which counts in a real cluster alone, the key decides nothing.
  std::optional<Shift> shift{};
  std::string boot_mark{};  // with a shift, also that of a key that has gone

  bool is_there() const { return shift ? shift->takes_orders() : alive.has_value(); }
};

// The transaction is committed only while this holds.
Presence presence_of(Transaction& tx, const std::string& machine);
Presence presence_of_node(Transaction& tx, const std::string& machine, bool cluster_is_real);
Result<Presence> find_presence(Context context, const std::string& machine);

// Returns in words why a machine is not there, with the remedy.
std::string why_absent(const std::string& machine, const Presence& presence);

// The row of a node keeps the boot and the shift with which it is up. An empty id: it has no shift.
void put_presence(Record& row, const Presence& presence);
std::string shift_id_in(const Record& row);

// Returns the node that is up with this shift, which is still open; 0: none is.
std::uint32_t node_with_shift(Transaction& tx, const std::string& cluster_id, const Shift& shift);

}  // namespace clus::model
