#include "model/state/nodes/machines.hpp"

#include "base/cause.hpp"
#include "model/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/daemon_mark.hpp"
#include "model/state/nodes/isolation.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/resiliency.hpp"

namespace clus::model {
namespace {

constexpr char kAliveMachine[] = "Machine", kAliveVersion[] = "Version", kAliveFormat[] = "Format";
constexpr char kNodeShift[] = "Shift";

Alive alive_in(const Record& record) {
  return {record.text(kAliveMachine), record.text(value::kBoot), record.text(kAliveVersion),
          record.number(kAliveFormat)};
}

}  // namespace

std::string encode_alive(const std::string& machine, const Alive& alive) {
  Record record{machine, {}};
  record.set_text(kAliveMachine, alive.machine_id);
  record.set_text(value::kBoot, alive.boot);
  record.set_text(kAliveVersion, alive.version);
  record.set_number(kAliveFormat, alive.format);
  record.set_number(kKnowsRealValue, 1);
  record.set_number(kKnowsSiteVotesValue, 1);
  return encode(record);
}

Presence presence_of(Transaction& tx, const std::string& machine) {
  const std::string alive = keys::alive(machine), arrived = keys::arrived(machine);
  tx.foresee({alive, arrived});
  tx.rely_on(alive);
  Presence presence{.arrived = tx.rely_on(arrived)};
  if (const auto record = tx.read(alive)) presence.alive = alive_in(*record);
  return presence;
}

Presence presence_of_node(Transaction& tx, const std::string& machine, bool cluster_is_real) {
  Presence presence = presence_of(tx, machine);
  if (cluster_is_real) presence.shift = shift_of(tx, machine);
  if (presence.alive)
    presence.boot_mark = presence.alive->boot_mark();
  else if (presence.shift)
    presence.boot_mark = alive_in(tx.read(keys::arrived(machine)).value_or(Record{})).boot_mark();
  return presence;
}

Result<Presence> find_presence(Context context, const std::string& machine) {
  Presence presence;
  const auto read = [&](Transaction& tx) {
    presence = presence_of(tx, machine);
    return Status();
  };
  const Status done = inspect(context, {}, read, {{keys::alive(machine), keys::arrived(machine)}, {}});
  if (!done) return done.error();
  return presence;
}

std::string why_absent(const std::string& machine, const Presence& presence) {
  if (presence.arrived == 0) return machine + " is not a machine of the site. \"clusnode status\" lists them.";
  if (presence.alive)
    return "The runner of " + machine + " is not running. Run \"clusnode start\" there as root, and see its log.";
  return "The machine " + machine + " does not respond. Start it and its clusnode daemon, and check its network.";
}

bool is_of_machines(Transaction& tx, const std::string& cluster_id) {
  const auto cluster = tx.read(keys::cluster(cluster_id));
  return cluster && cluster->number(value::kOfMachines) != 0;
}

void put_presence(Record& row, const Presence& presence) {
  put_text(row, value::kBoot, presence.boot_mark);
  put_text(row, kNodeShift, presence.shift ? presence.shift->id : std::string());
}

std::string shift_id_in(const Record& row) { return row.text(kNodeShift); }

std::uint32_t node_with_shift(Transaction& tx, const std::string& cluster_id, const Shift& shift) {
  const auto last = shift_of(tx, shift.machine);
  if (!last || !last->takes_orders() || last->id != shift.id) return 0;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
    if (state_of(row) == NodeState::Up && shift_id_in(row) == shift.id) return number_at(key);
  return 0;
}

void set_down(Record& row, Departure how) {
  if (state_of(row) == NodeState::Up) end_isolation(row);  // of an earlier loss
  set_state(row, NodeState::Down, 0);
  set_awaits_network(row, how == Departure::CutOff);
  set_only_stopped(row, how == Departure::Stopped);
}

bool try_to_rise(Transaction& tx, const std::string& cluster_id, std::uint32_t number, Record& row) {
  Isolation isolation(tx, cluster_id);
  return try_to_rise(tx, cluster_id, number, row, isolation);
}

bool try_to_rise(Transaction& tx, const std::string& cluster_id, std::uint32_t number, Record& row,
                 Isolation& isolation) {
  if (is_of_machines(tx, cluster_id)) {
    const std::string machine = tx.read(keys::reg(cluster_id, node_path(number))).value_or(Record{}).text("NodeName");
    const Presence presence = presence_of_node(tx, machine, is_real(tx, cluster_id));
    if (!presence.is_there()) {
      cause::keep(Error::NodeUnreachable, why_absent(machine, presence));
      // It is lost now, and joins when its machine is back.
      if (awaits_network(row) || was_quarantined(row)) row.remove(value::kBoot);
      set_awaits_network(row, false);
      return false;
    }
    put_presence(row, presence);
  }
  const std::string why_not = isolation.why_cannot_join(number);
  set_awaits_network(row, !why_not.empty());
  if (!why_not.empty()) {
    cause::keep(Error::NodeUnreachable, why_not);
    return false;
  }
  const Millis until_ms = quarantined_until(row, tx.context().clock.now());
  const bool is_kept_out = until_ms != 0 && has_quorum(tx, cluster_id);  // by the nodes that run
  set_only_stopped(row, is_kept_out);
  if (is_kept_out) {
    set_state(row, NodeState::Down, until_ms);
    return false;
  }
  end_quarantine(row);
  set_state(row, NodeState::Up, 0);
  isolation.note_up(number);
  return true;
}

}  // namespace clus::model
