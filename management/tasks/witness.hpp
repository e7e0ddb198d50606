#pragma once
// Sets the quorum witness. The previous witness is removed only after the new one works. If that removal fails, the new
// witness stays; an earlier failure changes nothing.
#include "tasks/task.hpp"

namespace clus::tasks {

struct WitnessRequest {
  enum class Kind { None, Resource, FileShare, Cloud };

  Kind kind = Kind::None;
  std::string target{};  // the witness resource, the path of the share, or the storage account
  std::string path{};    // the quorum path on a disk witness, or the endpoint of a cloud witness
  bool is_only_vote = false;
  // Defaults::Windows also deletes a previous share or cloud witness, or returns a previous disk to Available Storage.
  Defaults defaults = Defaults::Windows;
  std::string container{};  // the blob container of a cloud witness; may be empty
};

void set_witness(const Caller& caller, const Handle& cluster, const WitnessRequest& request);

// Returns the name of the witness resource, or "" if the cluster has no witness.
std::string witness_of(const Handle& cluster);
// Returns warnings about the quorum configuration, such as an even number of nodes without a witness.
Texts quorum_warnings(const Handle& cluster);

}  // namespace clus::tasks
