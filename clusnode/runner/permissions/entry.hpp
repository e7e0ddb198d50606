#pragma once
// The entries of the allowlist. Each names a program, with all the properties that a resource must have to run it.
//
// With `ends_with_processes`, root declares that killing the processes stops the resource. Otherwise the resource
// requires fencing.
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>

#include "runner/permissions/permissions.hpp"

namespace clus::runner {

struct ApplicationEntry {
  std::string command_line{}, directory = "/";
  bool uses_network_name = false;
  std::string user = "nobody";  // the account that runs the program; only root can choose it
  std::string health_check{};   // a URL, or empty for none; does not affect the lock's name
  bool ends_with_processes = false;
  bool operator==(const ApplicationEntry&) const = default;
};

struct UnitEntry {
  std::string unit{};  // the systemd unit's full name, such as "nginx.service"
  std::string parameters{};
  std::string health_check{};
  bool ends_with_processes = false;
  // The file has the key, even if its value is false. A runner that has not been restarted since the upgrade treats
  // false and a missing key differently, so rewriting the file must change neither.
  bool has_declaration = false;
  bool operator==(const UnitEntry& other) const {
    return std::tie(unit, parameters, health_check, ends_with_processes) ==
           std::tie(other.unit, other.parameters, other.health_check, other.ends_with_processes);
  }
};

struct AgentEntry {
  std::string path{};
  // The agent's parameters. Their names match a resource's properties case-insensitively, and are passed as spelled
  // here.
  std::map<std::string, std::string> parameters{};
  bool ends_with_processes = false;
  bool operator==(const AgentEntry&) const = default;
};

// Allows a resource DLL for all resources of its type, whatever their properties, which only the DLL can interpret.
struct DllEntry {
  std::string type{};
  std::string path{};  // the DLL's file, chosen by root
  bool ends_with_processes = false;
  bool operator==(const DllEntry&) const = default;
};

using Entry = std::variant<ApplicationEntry, UnitEntry, AgentEntry, DllEntry>;

std::string full_unit_name(const std::string& name);  // appends ".service" unless the name has a unit suffix

// Returns why an allowlist entry is invalid, as a clause that quotes none of its values, or nothing if it is valid. The
// functions below require valid entries.
std::optional<std::string> flaw_of(const Entry& entry);

// Returns whether the same resource would match both entries. Ignores the settings that root chooses, such as the user.
bool have_same_properties(const Entry& a, const Entry& b);

std::string lock_of(const Entry& entry);

// Returns the permission to run an entry's program, or a refusal, as when its files or its user are missing here, or
// other users can change the files.
Verdict grant_of(const Entry& entry);

std::string digest_of(std::string_view bytes);  // the first 32 hexadecimal digits of the SHA-256 hash

}  // namespace clus::runner
