#pragma once
// Prints the advisories of launch/gaps.hpp.
#include <string>
#include <vector>

#include "launch/gaps.hpp"

namespace clusctl {

// Prints the advisory, unless this process has printed the same one. Returns whether there is such a gap.
// For the main thread.
bool advise_of_gaps(const std::string& state_dir, clus::launch::Gap kind);

// Merges the gaps of the runs of an exploration in a folder, and prints them when it ends.
class MergedGaps {
 public:
  explicit MergedGaps(std::string folder) : folder_(std::move(folder)) {}
  ~MergedGaps();
  MergedGaps(const MergedGaps&) = delete;
  MergedGaps& operator=(const MergedGaps&) = delete;

  // Takes the advisories about gaps out of the JSON messages of a run. Threads: any.
  void take_from(std::vector<std::string>& messages) const;

 private:
  std::string folder_;
};

}  // namespace clusctl
