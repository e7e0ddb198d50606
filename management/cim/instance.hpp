#pragma once
// An instance as it was read, or the description of a class. It needs no connection.
//
// An Instance owns its values, and never follows the cluster. It has no lock: a front end that lets several threads
// change one must guard it. Embedded objects and references are immutable, so copies share them. Write values with
// set(), because readers rely on each having the type of its member.
#include "cim/schema.hpp"

namespace clus::cim {

struct Instance {
  Instance() = default;
  explicit Instance(ClassPtr of) : type(std::move(of)), values(type->members.size()) {}

  ClassPtr type;
  std::vector<Value> values;  // one for each member
  std::string server;         // the node that has answered
  std::string hint;           // the resource of a disk, by which it is found again without a search
  bool is_class = false;

  const Value& get(std::string_view member) const;  // null for an unknown one
  void set(std::string_view member, Value value);   // converts it, or throws a Failure

  // Both are empty if a key is missing.
  std::string relative_path() const;
  std::string path() const;
};

using NamedValues = std::vector<std::pair<std::string, Value>>;

InstancePtr share(Instance instance);
Instance describe(ClassPtr type);

// Returns it with the members of another form of its class.
Instance as_instance_of(const ClassPtr& type, Instance instance);

// Embedded objects are compared by their values.
bool same_value(const Value& a, const Value& b);
bool same_values(const Instance& a, const Instance& b);

// Returns the values of `now` that differ. Of an embedded object, that leaves only the members that do.
NamedValues changes_of(const Instance& before, const Instance& now);

// Returns a string constant of WQL, MOF and paths.
std::string string_constant(std::string_view text);

}  // namespace clus::cim
