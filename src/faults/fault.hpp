#pragma once
// A fault that somebody asks for, and what it does to whoever meets it. Pure. The cluster stores faults for all
// programs; the scenario of a configuration file is a list of them, too. docs/guides/fault-injection.md
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.hpp"
#include "base/error.hpp"

namespace clus::faults {

// The numbers of both enums are stored.
enum class Kind : std::uint32_t { Resource = 1, Type = 2, Interface = 3, Network = 4, Phase = 5, Function = 6 };
enum class Step : std::uint32_t {
  None = 0,
  Start = 1,
  Stop = 2,
  Terminate = 3,
  Health = 4,
  Migrate = 5,
  Lock = 6,
  Create = 7,  // only in the phases in which CreateCluster creates an address or the name
  Path = 8,    // from a node to a disk
  Return = 9   // only in the phase NodeUp of CreateCluster: the delay begins when the call returns
};

inline constexpr std::uint32_t kAlways = 0;
inline constexpr std::string_view kEvery = "*";  // in a scenario: the name of whatever has no fault of its own

// The names of the setup calls, for faults of their phases.
inline constexpr std::string_view kCreate = "create", kAdd = "add", kEvict = "evict", kDestroy = "destroy";

struct Fault {
  std::uint32_t number = 0;  // by which it is cleared; 0: it is of a scenario

  // who meets it
  Kind kind = Kind::Resource;
  std::string name{};                // of the resource, type, interface, network, setup call or function
  std::string id{};                  // of a resource, interface or network; without one, the name decides
  Step step = Step::None;            // of a resource or type, or Create or Return
  std::uint32_t phase = 0;           // of a setup call: CLUSTER_SETUP_PHASE
  std::vector<std::string> nodes{};  // by name; empty: everywhere
  std::uint32_t times = kAlways;     // that are left

  // what it does
  std::optional<Millis> delay_ms{};  // in place of the usual time
  Error status = Error::None;
  bool hangs = false;        // in scenario.nodes: the node is unreachable
  bool loses_reply = false;  // the call takes effect before it fails

  bool has_outcome() const { return hangs || status != Error::None; }
  bool is_on(std::string_view node) const;
  bool is_about(std::string_view resource_id, std::string_view type) const;
  bool operator==(const Fault&) const = default;
};

// Returns whether the fault takes something down until it is cleared. Nobody has to meet such a one.
constexpr bool takes_down(Kind kind) { return kind == Kind::Interface || kind == Kind::Network; }

// Returns whether the fault is a lasting state, so that nothing triggers it.
inline bool is_state(const Fault& fault) {
  return takes_down(fault.kind) || fault.step == Step::Lock || fault.step == Step::Path;
}

// Returns the fault that cuts a node's path to a disk, or null.
const Fault* fault_of_path(const std::vector<Fault>& all, std::string_view disk_id, std::string_view node);

// Returns whether a create meets the fault. Such a fault has to be there before its cluster.
bool is_of_create(const Fault& fault);

// Returns whether one operation can meet both faults, so that their order matters.
bool can_overlap(const Fault& a, const Fault& b);

// The sum of the faults that somebody meets.
struct Effect {
  std::optional<Millis> delay_ms{};
  Error status = Error::None;
  bool hangs = false;
  std::uint32_t fault = 0;  // number of the one that has the outcome
  bool loses_reply = false;
  bool prevents_creation = false;  // the outcome is that of Step::Create
  bool is_of_scenario = false;     // an entry of scenario.phases or scenario.nodes has the outcome

  bool is_injected() const { return fault != 0 || is_of_scenario; }
  bool has_outcome() const { return hangs || status != Error::None; }
  bool operator==(const Effect&) const = default;
};

using Applies = std::function<bool(const Fault&)>;

// Returns what the faults do that apply, after what `before` has done. They follow each other up to the first one with an
// outcome, and their delays add up.
Effect effect_of(const std::vector<Fault>& faults, const Applies& applies, Effect before = {});

// Counts one use of each fault that effect_of() has met, and removes those that are used up. Returns whether any was
// counted.
bool use_up(std::vector<Fault>& faults, const Applies& applies);

// Returns the sentences that tell a person who has asked for the outcome, and how to end that.
std::string origin_of(const Effect& effect);

// How simulated resources behave by the configuration of one program.
struct Simulation {
  Millis start_ms = 0, stop_ms = 0;
  std::vector<Fault> scenario{};
  bool is_default = true;   // the program has configured none of it
  bool is_instant = false;  // RestartDelay and StartupDelay are not waited for
  bool is_strict = false;   // a resource without its required properties fails to start
};

}  // namespace clus::faults
