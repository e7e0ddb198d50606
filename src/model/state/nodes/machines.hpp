#pragma once
// Determines from a machine's heartbeat key and lease whether the machine is present, and records its boot and lease in
// the row of its node.
#include <cstdint>
#include <optional>
#include <string>

#include "model/ground/transaction.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::model {

// Version of the state format that a site's machines and programs share. Setup refuses a machine with another version.
// Purely additive changes to the format keep the version.
inline constexpr std::uint32_t kSiteFormat = 1;

// The contents of a machine's heartbeat key.
struct Alive {
  std::string machine_id{};
  std::string boot{};     // boot id; changes when the machine restarts, but not when only its daemon does
  std::string version{};  // version of the machine's clusnode daemon
  std::uint32_t format = kSiteFormat;

  // Returns the boot identifier that is stored in the node's row. It includes the machine id, so that replacing a
  // machine with another of the same name counts as a reboot.
  std::string boot_mark() const { return machine_id + '/' + boot; }
};
std::string encode_alive(const std::string& machine, const Alive& alive);
Alive alive_in(const Record& record);

// Returns why a machine whose heartbeat key has this version is too old for the site, with the remedy. Returns an empty
// string if the version is recent enough, or unknown.
std::string why_outdated(const std::string& machine, const std::string& version);

struct Presence {
  std::optional<Alive> alive{};

  // Store revision at which the machine last created its heartbeat key; 0 if it never did. Distinguishes one outage of
  // the machine from the next.
  store::Revision arrived = 0;

  // The machine's last lease, set only by presence_of_node() in a real cluster. If set, the lease decides whether the
  // machine is present, instead of the heartbeat key.
  std::optional<Shift> shift{};
  // Identifies the machine's current boot; set only by presence_of_node(). For a machine with a lease, it stays known
  // after the heartbeat key has expired.
  std::string boot_mark{};

  bool is_there() const { return shift ? shift->takes_orders() : alive.has_value(); }
};

// Reads a machine's heartbeat key. The transaction commits only if the result is still current.
Presence presence_of(Transaction& tx, const std::string& machine);
Presence presence_of_node(Transaction& tx, const std::string& machine, bool cluster_is_real);
Result<Presence> find_presence(Context context, const std::string& machine);

// Explains to the user why a machine is absent, with the remedy.
std::string why_absent(const std::string& machine, const Presence& presence);

// Records the machine's current boot id and lease id in its node's row, so that a later reboot or new lease is
// detected.
void put_presence(Record& row, const Presence& presence);
// Returns the lease id in a node's row, or an empty string if the node has no lease.
std::string shift_id_in(const Record& row);

// Returns the number of the node that is up under the lease `shift`. Returns 0 if there is no such node, or the lease
// is ending or closed.
std::uint32_t node_with_shift(Transaction& tx, const std::string& cluster_id, const Shift& shift);

}  // namespace clus::model
