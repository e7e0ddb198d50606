#pragma once
// Sets the quorum witness. The previous one goes only when the new one works, so a failure changes nothing.
// A new witness stays if removing the previous one fails.
#include "tasks/task.hpp"

namespace clus::tasks {

struct WitnessRequest {
  enum class Kind { None, Resource, FileShare, Cloud };

  Kind kind = Kind::None;
  std::string target{};  // the resource, the share, or the storage account
  std::string path{};    // on a disk; or the cloud's endpoint
  bool is_only_vote = false;
  // Windows deletes a previous share or cloud witness, and returns a disk to Available Storage.
  Defaults defaults = Defaults::Windows;
  std::string container{};  // in the storage account
};

void set_witness(const Caller& caller, const Handle& cluster, const WitnessRequest& request);

// Returns an empty name if there is none.
std::string witness_of(const Handle& cluster);
// Returns what threatens the quorum, in sentences.
Texts quorum_warnings(const Handle& cluster);

}  // namespace clus::tasks
