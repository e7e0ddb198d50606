#pragma once
// The fence agents that root has named. Their file has passwords, so no error quotes a value of it.
// docs/operations/fencing.md
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::runner {

struct FenceDevice {
  std::string agent{};  // a name in the system's folders, or a path
  std::map<std::string, std::string> options{};
  std::string refusal{};  // why it must not be used; empty: it may
  bool operator==(const FenceDevice&) const = default;
};

// An entry without devices only sets after_failed_stop.
struct FenceEntry {
  std::vector<FenceDevice> devices{};  // each can power the machine off alone; they are tried in this order
  bool powers_on = false;              // once its locks are free
  bool after_failed_stop = true;

  // Returns what a message about a device begins with.
  std::string label_of(std::size_t at) const {
    return devices.size() == 1 ? "" : "Device " + std::to_string(at + 1) + ": ";
  }
  bool operator==(const FenceEntry&) const = default;
};
using FenceEntries = std::map<std::string, FenceEntry>;  // by the name of the machine, as written

// A missing file names none. One that others can read or change is refused. cause::kept_for() has the cause.
// A device that stands for two machines gets a refusal, and the rest of the file still works.
Result<FenceEntries> read_fence_file(const std::filesystem::path& file);

std::optional<FenceEntry> fence_entry_of(const FenceEntries& entries, const std::string& machine);  // in any case

}  // namespace clus::runner
