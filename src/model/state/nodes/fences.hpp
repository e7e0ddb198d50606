#pragma once
// Stored requests to fence (power off) a machine. A machine has at most one request, whose row remains afterwards as a
// record. Runners, the processes that run real resources, and the fence test command write requests;
// runner/core/fences.hpp has the rules. Other code reads requests to report them and to place groups.
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct Fence {
  // The progress of a fence request. Announced means that fencing waits for the machine's other roles to leave. The
  // numeric values are stored.
  enum class Stage : std::uint32_t { Withdrawn = 0, Announced = 1, Requested = 2, Begun = 3, Done = 4 };
  enum class Cause : std::uint32_t { Lost = 0, FailedStop = 1, Test = 2, Stray = 3 };

  std::string machine{};
  Stage stage = Stage::Requested;
  Cause cause = Cause::Lost;
  // The resource on whose behalf the machine is fenced, for example after a failed stop. `resource` is its name.
  std::string cluster_id{}, resource_id{}, resource{};
  // For a fence test: the index of the fence device to use, among those of the target machine.
  std::uint32_t device = 0;
  store::Revision lock = 0;  // revision of the target's resource lock that fencing must release; 0 if none

  std::string requester_shift{}, target_shift{};  // lease ids of requester and target when the request was made
  std::string executor{}, executor_shift{};       // machine that last tried to fence the target, and its lease id

  // Error messages by executing machine: why it could not fence the target, or not power the target on afterwards.
  std::map<std::string, std::string> troubles{};
  // Whether a power-off command was sent but not confirmed, and so may still take effect after the request has ended.
  bool is_in_doubt = false;
  bool is_powered_on = false;  // the executor has powered the target on again
  Millis at_ms = 0;            // when the request was made, withdrawn or completed, by the machines' shared clock
  std::uint32_t count = 0;     // how many times the target machine has been fenced

  bool is_open() const { return stage != Stage::Withdrawn && stage != Stage::Done; }
  // Returns whether a fence test was attempted, but ended without seeing the target machine go off.
  bool is_failed_test() const { return cause == Cause::Test && stage == Stage::Withdrawn && !executor.empty(); }
  bool operator==(const Fence&) const = default;
};

std::string encode_fence(const Fence& fence);
Fence fence_in(const Record& row);
std::optional<Fence> fence_of(Transaction& tx, const std::string& machine);

// Returns whether the machine is about to be fenced. If so, the transaction commits only if the fence request is
// unchanged.
bool awaits_fence(Transaction& tx, const std::string& machine);

const char* name_of(Fence::Stage stage);

// Describes a fence request's stage, reason and errors for the user, in whole sentences.
std::string describe_fence(const Fence& fence);

}  // namespace clus::model
