#pragma once
// API calls on group sets, affinity rules and group dependencies, shared by `apply` and the commands for one item.
// Errors are thrown.
#include <functional>

#include "opened.hpp"

namespace clusctl::file {

// Returns the names in `some` that are not in `others`. They keep their order.
Names missing_in(const Names& others, const Names& some);

// Makes the group or set `dependent` depend on the groups and sets that `providers` lists as needed.
void set_providers(HCLUSTER cluster, const Object& dependent, const Object& providers);

void create_set(HCLUSTER cluster, const std::string& name);
void add_to_set(const Opened& set, const std::string& group);
// Takes each group out of its set. The members of a global set can leave only after those that depend on them.
// `on_result` receives the result of each attempt.
void remove_from_sets(HCLUSTER cluster, const Names& groups,
                      const std::function<void(const std::string& group, DWORD result)>& on_result = {});

// Creates the rule if it is new, or else changes its type if that differs.
void make_rule(HCLUSTER cluster, const Object& rule);
void add_to_rule(HCLUSTER cluster, const std::string& rule, const std::string& group);
void remove_from_rule(HCLUSTER cluster, const std::string& rule, const std::string& group);

}  // namespace clusctl::file
