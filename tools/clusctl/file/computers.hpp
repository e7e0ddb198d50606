#pragma once
// Applies and exports a cluster file's simulated computers and computer accounts. They belong to the state folder, not
// to the cluster, so walk(), merge() and --prune skip them. Errors are thrown.
#include <vector>

#include "description.hpp"
#include "difference.hpp"

namespace clusctl::file {

// Derives a file's node versions, domain, networks and interfaces from the nodes' computers. Throws a Mistake if the
// file contradicts a computer.
void fill_from_computers(Object& file);

std::vector<Change> changes_to_computers(const Object& file);

// Resets the file's computers that are its nodes to defaults, so that setup accepts them. describe_computers() stores
// their settings afterwards. A file can thus reproduce any cluster, even one in the middle of an upgrade.
void prepare_computers(const Object& file);
void describe_computers(const Object& file);

// Returns whether the domain has a disabled computer account with this name.
bool is_prestaged(const std::string& name);

// Creates the disabled account for the cluster's own name, if the file lists that name in "prestagedAccounts".
void prestage_own_account(const Object& file);

// Adds the stored settings of the nodes' simulated computers to `cluster.computers`, for export.
void survey_computers(Object& cluster);

}  // namespace clusctl::file
