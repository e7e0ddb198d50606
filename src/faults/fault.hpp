#pragma once
// Injected faults, and the effect of triggering them. Faults are either stored in the cluster, for all programs, or
// listed under "scenario" in one program's configuration file. See docs/guides/fault-injection.md.
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.hpp"
#include "base/error.hpp"

namespace clus::faults {

// The kind of target of a fault. The values of Kind and Step are persisted, so they must not change.
enum class Kind : std::uint32_t { Resource = 1, Type = 2, Interface = 3, Network = 4, Phase = 5, Function = 6 };
enum class Step : std::uint32_t {
  None = 0,
  Start = 1,
  Stop = 2,
  Terminate = 3,
  Health = 4,
  Migrate = 5,
  Lock = 6,
  Create = 7,  // keeps CreateCluster from creating an IP address or network name resource
  Path = 8,    // cuts the storage path from a node to a disk
  Return = 9   // delays a node's start until after CreateCluster returns; only with the phase NodeUp
};

inline constexpr std::uint32_t kAlways = 0;
// Wildcard target for faults in a configuration file: matches each resource that has no entry of its own, and each node
// that has none for the current phase.
inline constexpr std::string_view kEvery = "*";

// The values of Fault::name that select a setup call: CreateCluster, AddClusterNode, EvictClusterNode, DestroyCluster.
inline constexpr std::string_view kCreate = "create", kAdd = "add", kEvict = "evict", kDestroy = "destroy";

struct Fault {
  std::uint32_t number = 0;  // identifies a stored fault; 0 for a fault from a configuration file

  Kind kind = Kind::Resource;
  std::string name{};  // name of the target: a resource, type, interface, network, setup call or function

  // ID of the target resource, interface or network; if empty, the target is matched by name. If the target is an API
  // function, holds the fault's encoded Conditions instead.
  std::string id{};

  Step step = Step::None;            // the operation that the fault affects, such as a resource's start
  std::uint32_t phase = 0;           // the CLUSTER_SETUP_PHASE that a fault of a setup call affects
  std::vector<std::string> nodes{};  // names of the nodes on which the fault applies; empty means all
  std::uint32_t times = kAlways;     // how many more times the fault triggers; kAlways means no limit

  std::optional<Millis> delay_ms{};  // injected delay; replaces the usual duration of a start or stop
  Error status = Error::None;
  bool hangs = false;        // the operation never returns; during cluster setup, makes the node unreachable instead
  bool loses_reply = false;  // the API call takes effect, but then reports the error

  bool has_outcome() const { return hangs || status != Error::None; }
  bool is_on(std::string_view node) const;
  bool is_about(std::string_view resource_id, std::string_view type) const;
  bool operator==(const Fault&) const = default;
};

// Returns whether faults of this kind keep a network or network interface down until they are cleared.
constexpr bool takes_down(Kind kind) { return kind == Kind::Interface || kind == Kind::Network; }

// Returns whether the fault is a lasting condition, such as a network that is down, rather than one that an operation
// triggers.
inline bool is_state(const Fault& fault) {
  return takes_down(fault.kind) || fault.step == Step::Lock || fault.step == Step::Path;
}

// Returns the fault that cuts a node's path to a disk, or null.
const Fault* fault_of_path(const std::vector<Fault>& all, std::string_view disk_id, std::string_view node);

// Returns whether the fault targets CreateCluster or one of its setup phases.
bool is_of_create(const Fault& fault);

// Returns whether a single operation could trigger both injected faults, in which case their order matters.
bool can_overlap(const Fault& a, const Fault& b);

// The combined effect of all faults that one operation triggers.
struct Effect {
  std::optional<Millis> delay_ms{};
  Error status = Error::None;
  bool hangs = false;
  std::uint32_t fault = 0;  // number of the stored fault that caused the error or hang, or 0
  bool loses_reply = false;
  bool prevents_creation = false;  // the error comes from a Step::Create fault, so the resource is not created
  bool is_of_scenario = false;     // the error or hang of a setup phase comes from a configuration file

  bool is_injected() const { return fault != 0 || is_of_scenario; }
  bool has_outcome() const { return hangs || status != Error::None; }
  bool operator==(const Effect&) const = default;
};

using Applies = std::function<bool(const Fault&)>;

// Returns the combined effect of the faults that `applies` selects, starting from the effect `before`. Delays add up,
// and faults after the first error or hang are ignored.
Effect effect_of(const std::vector<Fault>& faults, const Applies& applies, Effect before = {});

// Decrements the remaining count of each fault that effect_of() would apply, and removes the faults that reach zero.
// Returns whether any count changed.
bool use_up(std::vector<Fault>& faults, const Applies& applies);

// Returns a sentence for an error message that says which injected fault caused the error.
std::string origin_of(const Effect& effect);

// The settings from one program's configuration that control how simulated resources behave.
struct Simulation {
  Millis start_ms = 0, stop_ms = 0;
  std::vector<Fault> scenario{};
  bool is_default = true;   // true if start and stop times and faults all have their defaults
  bool is_instant = false;  // skips the waits for RestartDelay and StartupDelay
};

}  // namespace clus::faults
