#pragma once
// The commands that change and show root's file. Each prints what it does, and throws a Refusal.
// docs/operations/security.md
#include <optional>
#include <string>
#include <vector>

#include "node/host/files.hpp"
#include "node/site/backup_file.hpp"

namespace clus::node {

// As the operator has typed them.
struct Ranges {
  std::vector<std::string> addresses{}, names{};
  bool empty() const { return addresses.empty() && names.empty(); }
};

struct AllowOptions {
  std::string resource{}, cluster{};  // no cluster: that of this machine
  std::optional<std::string> user{};
  bool ends_with_processes = false, is_confirmed = false, is_dry_run = false;
  bool is_role = false;  // `resource` names a group, and stands for all its real resources
};

void check_ranges(const Files& files, const Ranges& ranges);  // refuses now what the next would refuse
void allow_ranges(const Files& files, const Ranges& ranges, bool is_dry_run = false);

// Reads the resource once. What is added is what was shown, whatever becomes of the resource meanwhile.
void allow_resource(const Files& files, const AllowOptions& options);

// `mapping` has the form TYPE=FILE. If the machine is a node of a real cluster, the type is real there on return.
void allow_dll(const Files& files, const std::string& mapping, const AllowOptions& options);

// Returns the file as root has written it; empty: there is none.
std::string allowlist_text(const Files& files);

// Shows the allowlist of a backup, and adds it to this machine's. The machine need not be in a site.
void allow_saved(const Files& files, const SavedAllowlist& saved, const AllowOptions& options);

void disallow(const Files& files, const std::vector<std::string>& ids, const Ranges& ranges);
void show_allowed(const Files& files);

// Returns why the file permits nothing; empty: it is right, or missing.
std::string mistake_in_permissions(const Files& files);

}  // namespace clus::node
