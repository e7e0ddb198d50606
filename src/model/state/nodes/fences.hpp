#pragma once
// The request to power a machine off. A machine has at most one, and its row stays as the record of the last.
// Only runners write it, by the rules of runner/core/fences.hpp. Others read it to report, and to place groups.
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

struct Fence {
  // The numbers are stored. Announced: the machine's other roles are still leaving.
  enum class Stage : std::uint32_t { Withdrawn = 0, Announced = 1, Requested = 2, Begun = 3, Done = 4 };
  enum class Cause : std::uint32_t { Lost = 0, FailedStop = 1, Test = 2, Stray = 3 };

  std::string machine{};
  Stage stage = Stage::Requested;
  Cause cause = Cause::Lost;
  std::string cluster_id{}, resource_id{}, resource{};  // the resource that waits or does not stop, and its name
  std::uint32_t device = 0;                             // of a test: its position in the machine's entry
  store::Revision lock = 0;  // the revision of the machine's lock that is in the way; 0: there is none

  std::string requester_shift{}, target_shift{};  // ids, at the time of the request
  std::string executor{}, executor_shift{};       // of the last attempt
  std::map<std::string, std::string> troubles{};  // by machine: why it could not fence, or not power on afterwards
  bool is_in_doubt = false;                       // an unconfirmed "off" may still take effect, also after the request
  bool is_powered_on = false;                     // again, by the executor
  Millis at_ms = 0;                               // site time at which it was made, withdrawn or done
  std::uint32_t count = 0;                        // how often the machine has been fenced

  bool is_open() const { return stage != Stage::Withdrawn && stage != Stage::Done; }
  // Returns whether a test has told its device to cut the power, and has not seen this machine go off.
  bool is_failed_test() const { return cause == Cause::Test && stage == Stage::Withdrawn && !executor.empty(); }
  bool operator==(const Fence&) const = default;
};

std::string encode_fence(const Fence& fence);
Fence fence_in(const Record& row);
std::optional<Fence> fence_of(Transaction& tx, const std::string& machine);

// Returns whether the machine is about to lose power. If so, the transaction is committed only while that holds.
bool awaits_fence(Transaction& tx, const std::string& machine);

const char* name_of(Fence::Stage stage);

// Returns its stage, reason and troubles in whole sentences.
std::string describe_fence(const Fence& fence);

}  // namespace clus::model
