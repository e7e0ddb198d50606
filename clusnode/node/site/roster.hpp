#pragma once
// The machines of a site, and the rules by which they join and leave. Only commands of clusnode change who votes.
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
  std::string id{};    // tells it from an earlier one of that name
  std::string host{};  // at which the others reach it
  std::uint16_t port = config::kDaemonPort;
  bool votes = false;  // it has a member of etcd
  Millis joined_ms = 0;

  std::uint16_t client_port() const { return static_cast<std::uint16_t>(port + 1); }  // of that member
  std::uint16_t peer_port() const { return static_cast<std::uint16_t>(port + 2); }
  bool operator==(const Machine&) const = default;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Machine, name, id, host, port, votes, joined_ms)

bool share_address(const Machine& a, const Machine& b);

// Returns the command by which another machine joins the site of this one.
std::string join_command(const Machine& machine);

// The functions that change it throw a Refusal where the rules forbid that.
struct Roster {
  std::string id{};  // of the site
  std::size_t wanted_voters = 3;
  std::vector<Machine> machines{};  // in the order in which they joined

  // Those of the sites that this one has replaced, until a machine joins at their address. They may have recovered, too.
  std::vector<Machine> former{};

  const Machine* find(const std::string& name) const;  // in any case
  bool has(const Machine& machine) const;
  std::vector<Machine> voters() const;

  // Adds a machine, as a voter while there are fewer than wanted. One that is there already stays as it is.
  void admit(Machine machine);
  void dismiss(const Machine& machine);

  void succeed(const Roster& replaced);  // takes note of its machines

  void give_vote(const Machine& machine);  // a free one, unless it has a vote
  void take_vote(const Machine& machine);

  bool operator==(const Roster&) const = default;
};
void to_json(nlohmann::json& json, const Roster& roster);
void from_json(const nlohmann::json& json, Roster& roster);

// The store has it as JSON.
inline constexpr char kRosterKey[] = "site";

Result<Roster> read_roster(store::Store& store);  // NotFound, DatabaseCorrupt

// Applies `change`, which has to do nothing the second time, and returns what stands then. A machine that goes loses its
// alive key and its interfaces. Its shift and its locks stay: its runner may still be at work. Throws.
Roster change_roster(store::Store& store, const std::function<void(Roster&)>& change);

}  // namespace clus::node
