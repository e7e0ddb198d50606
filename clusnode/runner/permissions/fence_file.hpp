#pragma once
// Reads fencing.json, in which root configures each machine's fence devices. The file contains passwords, so no error
// message quotes a value from it. See docs/operations/fencing.md.
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::runner {

struct FenceDevice {
  std::string agent{};  // the fence agent: a path, or a program name in the system folders
  std::map<std::string, std::string> options{};
  std::string refusal{};  // why the device must not be used; empty if it may
  bool operator==(const FenceDevice&) const = default;
};

// The fencing settings for one machine. An entry without devices only sets after_failed_stop.
struct FenceEntry {
  std::vector<FenceDevice> devices{};  // tried in this order; each alone can power the machine off
  bool powers_on = false;              // power the machine on again once its locks are free
  bool after_failed_stop = true;

  // Returns a message prefix such as "Device 2: " for the device at index `at`; empty if there is only one device.
  std::string label_of(std::size_t at) const {
    return devices.size() == 1 ? "" : "Device " + std::to_string(at + 1) + ": ";
  }
  bool operator==(const FenceEntry&) const = default;
};
using FenceEntries = std::map<std::string, FenceEntry>;  // by machine name, as spelled in the file

// Reads the fence devices of all machines. A missing file has none. A file that other users can read or change is
// refused; cause::kept_for() has the reason. A device that is listed for two machines gets a `refusal`, and the rest of
// the file still works.
Result<FenceEntries> read_fence_file(const std::filesystem::path& file);

// Returns the machine's entry, comparing names case-insensitively.
std::optional<FenceEntry> fence_entry_of(const FenceEntries& entries, const std::string& machine);

}  // namespace clus::runner
