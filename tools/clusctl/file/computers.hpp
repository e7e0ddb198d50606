#pragma once
// The computers and leftover accounts of a file. They belong to the state folder, not to the cluster, so walk(), the
// merge and --prune leave them out. Failures are thrown.
#include <vector>

#include "description.hpp"
#include "difference.hpp"

namespace clusctl::file {

// Gives the nodes and networks of a file what their computers imply, and refuses contradictions.
void fill_from_computers(Object& file);

std::vector<Change> changes_to_computers(const Object& file);

// A file reproduces a cluster whatever its history, such as one in the middle of an upgrade. So its nodes join as
// healthy computers, and get their descriptions afterwards.
void prepare_computers(const Object& file);
void describe_computers(const Object& file);

// Returns whether the domain has a disabled account of this name.
bool is_prestaged(const std::string& name);

// Creates the account that a file prestages for its own cluster, so that the cluster's name can take it.
void prestage_own_account(const Object& file);

// Adds the descriptions of the cluster's nodes.
void survey_computers(Object& cluster);

}  // namespace clusctl::file
