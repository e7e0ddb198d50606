#pragma once
// The commands that edit and show the allowlist, in which root lists what the cluster may run on this machine. Each
// prints its progress, and throws a Refusal on failure. See docs/operations/security.md.
#include <optional>
#include <string>
#include <vector>

#include "node/host/files.hpp"
#include "node/site/backup_file.hpp"

namespace clus::node {

// The unparsed arguments of --addresses and --names.
struct Ranges {
  std::vector<std::string> addresses{}, names{};
  bool empty() const { return addresses.empty() && names.empty(); }
};

struct AllowOptions {
  std::string resource{}, cluster{};  // an empty `cluster` means this machine's cluster
  std::optional<std::string> user{};
  bool ends_with_processes = false, is_confirmed = false, is_dry_run = false;
  bool is_role = false;  // `resource` names a group; allow all its real resources
};

// Throws if `ranges` or the allowlist is invalid. Checks nothing if `ranges` is empty.
void check_ranges(const Files& files, const Ranges& ranges);
void allow_ranges(const Files& files, const Ranges& ranges, bool is_dry_run = false);

// Shows the allowlist entries that a resource or role needs, and adds them after confirmation. Adds exactly what was
// shown, even if the resource changes meanwhile.
void allow_resource(const Files& files, const AllowOptions& options);

// Allows a resource DLL, given as TYPE=FILE. If this machine is a node of a real cluster, also tries to bind the type
// to the DLL there.
void allow_dll(const Files& files, const std::string& mapping, const AllowOptions& options);

// Returns the text of the allowlist file, or an empty string if there is none.
std::string allowlist_text(const Files& files);

// Shows the allowlist of a backup, and merges it into this machine's allowlist. The machine need not be in a site.
void allow_saved(const Files& files, const SavedAllowlist& saved, const AllowOptions& options);

void disallow(const Files& files, const std::vector<std::string>& ids, const Ranges& ranges);
void show_allowed(const Files& files);

// Returns why the allowlist is invalid, or an empty string if it is valid or missing.
std::string mistake_in_permissions(const Files& files);

}  // namespace clus::node
