#pragma once
// The steps of which tasks are made: properties, groups, resources, and waiting for them.
#include <map>

#include "tasks/waiting.hpp"

namespace clus::tasks {

// A number is written in decimal, and gets the format that its property has.
using Settings = std::vector<std::pair<std::string, std::string>>;

void set_common(const Handle& object, const Settings& settings);
void set_private(const Handle& object, const Settings& settings);

// The properties that some CLCTL_GET_*_PROPERTIES return. One that is missing is 0 or empty.
class Properties {
 public:
  explicit Properties(const Handle& object, std::initializer_list<DWORD> functions = {CLCTL_GET_COMMON_PROPERTIES,
                                                                                      CLCTL_GET_RO_COMMON_PROPERTIES});
  std::uint64_t number(const std::string& name) const;
  std::string text(const std::string& name) const;
  Texts texts(const std::string& name) const;
  std::uint32_t format(const std::string& name) const;

 private:
  std::string_view data(const std::string& name) const;

  std::map<std::string, std::pair<std::uint32_t, std::string>> by_folded_name_;
};

Texts sorted_names(Texts names);
DWORD group_type_of(const Handle& group);
bool has_type(const Handle& resource, std::string_view type);
std::optional<Handle> find_group(const Handle& cluster, DWORD type);
Handle system_group(const Handle& cluster, DWORD type);
// Sorted by name. A type that does not exist has none.
Texts resources_of_type(const Handle& cluster, const std::string& type);
bool has_resource_type(const Handle& cluster, const std::string& type);
void ensure_resource_type(const Handle& cluster, const std::string& type, const char* dll);

// Returns that name of a resource, or the same with a number. `own` counts as free.
std::string free_name(const Handle& cluster, const std::string& wanted, const std::string& own = {});

// If `fill` throws, the group is destroyed with all that is in it, unless it holds one of the `spared` resources.
Handle create_group(const Handle& cluster, const std::string& name, DWORD type,
                    const std::function<void(const Handle&)>& fill = {}, const std::vector<Handle>& spared = {});
Handle create_resource(const Handle& group, const std::string& type, const std::string& name,
                       const Settings& settings = {}, DWORD flags = 0);
// `word` is "and" or "or".
void depend(const Handle& resource, const char* word, const std::vector<Handle>& providers);

// These wait until the object rests. If it has not reached its goal, a CLUSAPI_GOAL_*, that is a warning.
void wait_for_group(const Caller& caller, const Handle& group, DWORD goal, std::optional<std::uint32_t> seconds = {});
void wait_for_resource(const Caller& caller, const Handle& resource, DWORD goal);
void start_group(const Caller& caller, const Handle& group, std::optional<std::uint32_t> seconds = {});
void start_resource(const Caller& caller, const Handle& resource);
void stop_resource(const Caller& caller, const Handle& resource);

// Stops it first.
void delete_resource(const Caller& caller, const Handle& resource);
// If one of the two groups is Available Storage, that first moves to the node of the other.
void change_group(const Caller& caller, const Handle& resource, const Handle& to);

}  // namespace clus::tasks
