#pragma once
// The fence agents that root has named. Their file has passwords, so no error quotes a value of it.
// docs/operations/resources.md
#include <filesystem>
#include <map>
#include <string>

#include "base/result.hpp"

namespace clus::runner {

struct FenceDevice {
  std::string agent{};  // a name in the system's folders, or a path
  std::map<std::string, std::string> options{};
  bool operator==(const FenceDevice&) const = default;
};
using FenceDevices = std::map<std::string, FenceDevice>;  // by the name of the machine, as written

// A missing file names none. One that others can read or change is refused. cause::kept_for() has the cause.
Result<FenceDevices> read_fence_file(const std::filesystem::path& file);

}  // namespace clus::runner
