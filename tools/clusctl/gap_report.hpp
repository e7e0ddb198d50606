#pragma once
// Warns about "gaps": uses of Windows features that the simulation does not cover (see launch/gaps.hpp).
#include <string>
#include <vector>

#include "launch/gaps.hpp"

namespace clusctl {

// Warns about the recorded uses of unsimulated features of one `kind`, unless the identical warning was already
// printed. Returns whether any are recorded. Call this only on the main thread.
bool advise_of_gaps(const std::string& state_dir, clus::launch::Gap kind);

// Collects the warnings about unsimulated features from all runs of `clusctl explore`. The destructor prints each once.
class MergedGaps {
 public:
  explicit MergedGaps(std::string folder) : folder_(std::move(folder)) {}
  ~MergedGaps();
  MergedGaps(const MergedGaps&) = delete;
  MergedGaps& operator=(const MergedGaps&) = delete;

  // Removes the warnings about unsimulated features from a run's JSON messages, and records them for later.
  // Thread-safe.
  void take_from(std::vector<std::string>& messages) const;

 private:
  std::string folder_;
};

}  // namespace clusctl
