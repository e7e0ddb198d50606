#pragma once
// The roster: the list of a site's machines, and the rules by which they join and leave. Only clusnode commands change
// who votes.
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "base/clock.hpp"
#include "config/site.hpp"
#include "store/store.hpp"

namespace clus::node {

struct Machine {
  std::string name{};
  std::string id{};    // distinguishes this machine from an earlier one with the same name
  std::string host{};  // host name or IP address at which the other machines reach it
  std::uint16_t port = config::kDaemonPort;
  bool votes = false;  // the machine runs an etcd member
  Millis joined_ms = 0;

  std::uint16_t client_port() const { return static_cast<std::uint16_t>(port + 1); }  // etcd's client port
  std::uint16_t peer_port() const { return static_cast<std::uint16_t>(port + 2); }
  bool operator==(const Machine&) const = default;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Machine, name, id, host, port, votes, joined_ms)

bool share_address(const Machine& a, const Machine& b);

// Returns the command with which another machine joins the site of `machine`.
std::string join_command(const Machine& machine);

// The list of a site's machines. Its mutators throw if a change would break the membership rules.
struct Roster {
  std::string id{};  // the site's id
  std::size_t wanted_voters = 3;
  std::vector<Machine> machines{};  // in the order in which they joined

  // Machines of the sites that a restore or recovery has replaced with this one, until a machine joins at the same
  // address or `clusnode leave NAME` drops them. They are polled, because they may have recovered separately.
  std::vector<Machine> former{};

  const Machine* find(const std::string& name) const;  // ignores case; returns null if not found
  bool has(const Machine& machine) const;
  std::vector<Machine> voters() const;

  // Adds a machine, as a voter if there are fewer than `wanted_voters`. Does nothing if the machine is already listed.
  void admit(Machine machine);
  void dismiss(const Machine& machine);

  void succeed(const Roster& replaced);  // adds the machines of a replaced site to `former`

  void give_vote(const Machine& machine);  // makes a machine a voter; throws if no vote is free
  void take_vote(const Machine& machine);

  bool operator==(const Roster&) const = default;
};
void to_json(nlohmann::json& json, const Roster& roster);
void from_json(const nlohmann::json& json, Roster& roster);

// The store key that holds the site's list of machines, as JSON.
inline constexpr char kRosterKey[] = "site";

// Reads the site's list of machines. Fails with NotFound if it is missing, or DatabaseCorrupt if it is damaged.
Result<Roster> read_roster(store::Store& store);

// Applies `change`, which must be idempotent, to the stored list of machines, and returns the result. A removed machine
// loses its heartbeat key and interfaces, but keeps its lease and locks, because its resources may still run. Throws on
// failure.
Roster change_roster(store::Store& store, const std::function<void(Roster&)>& change);

}  // namespace clus::node
