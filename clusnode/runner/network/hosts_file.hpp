#pragma once
// Maintains the block of cluster network names in the hosts file. May be used from several threads.
#include <filesystem>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/result.hpp"
#include "runner/grant.hpp"

namespace clus::runner::network {

class HostsFile {
 public:
  explicit HostsFile(std::filesystem::path file) : file_(std::move(file)) {}

  // Rewrites the block with these names, skipping any that another line of the file defines. On failure,
  // cause::kept_for() has the reason.
  Status write(const std::vector<NameGrant>& names);

 private:
  const std::filesystem::path file_;
  std::mutex mutex_;
  std::set<std::string> left_out_;  // names that the last write skipped; each is logged only once
};

}  // namespace clus::runner::network
