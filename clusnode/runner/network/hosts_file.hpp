#pragma once
// The block of the clusters' names in the hosts file. May be used from several threads.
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

  // A name that another line of the file has is left out. The cause of a failure is kept.
  Status write(const std::vector<NameGrant>& names);

 private:
  const std::filesystem::path file_;
  std::mutex mutex_;
  std::set<std::string> left_out_;  // as the log has been told
};

}  // namespace clus::runner::network
