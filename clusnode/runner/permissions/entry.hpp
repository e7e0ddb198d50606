#pragma once
// The entries of root's file: programs, each with all the properties that a resource must have to run it.
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "runner/permissions/permissions.hpp"

namespace clus::runner {

struct ApplicationEntry {
  std::string command_line{}, directory = "/";
  bool uses_network_name = false;
  std::string user = "nobody";  // root's choice
  std::string health_check{};   // a URL; empty: none. It is no part of the lock
  bool operator==(const ApplicationEntry&) const = default;
};

struct UnitEntry {
  std::string unit{};  // as full_unit_name() returns it
  std::string parameters{};
  std::string health_check{};
  std::optional<bool> ends_with_processes{};  // root's choice; nothing: the unit's file tells
  bool operator==(const UnitEntry&) const = default;
};

struct AgentEntry {
  std::string path{};
  std::map<std::string, std::string> parameters{};  // the agent gets this spelling; a resource may have any case
  bool ends_with_processes = false;                 // root's choice
  bool operator==(const AgentEntry&) const = default;
};

// It stands for all resources of its type, whatever their properties: the DLL alone knows what those mean.
struct DllEntry {
  std::string type{};
  std::string path{};  // root's choice
  bool operator==(const DllEntry&) const = default;
};

using Entry = std::variant<ApplicationEntry, UnitEntry, AgentEntry, DllEntry>;

std::string full_unit_name(const std::string& name);  // "nginx" is "nginx.service"

// Returns why it could run on no machine, as a clause that quotes nothing of it; nothing: it is sound. The functions
// below take sound entries.
std::optional<std::string> flaw_of(const Entry& entry);

// Returns whether one resource matches both. What is root's choice does not count.
bool have_same_properties(const Entry& a, const Entry& b);

std::string lock_of(const Entry& entry);

// Finds its files on this machine, and refuses those that others can change.
Verdict grant_of(const Entry& entry);

std::string digest_of(std::string_view bytes);  // 32 hexadecimal digits of SHA-256

}  // namespace clus::runner
