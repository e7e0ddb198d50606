#pragma once
// An Instance is a snapshot of a WMI instance, or the description of a class. It needs no connection to the cluster.
//
// An Instance has no lock, so a front end that lets several threads change it must guard it. Embedded objects and
// references are immutable, so copies share them. Write values with set(), because readers rely on each value having
// its property's type.
#include "cim/schema.hpp"

namespace clus::cim {

struct Instance {
  Instance() = default;
  explicit Instance(ClassPtr of) : type(std::move(of)), values(type->members.size()) {}

  ClassPtr type;
  std::vector<Value> values;  // values[i] is the value of type->members[i]
  std::string server;         // the node that answered the request (WMI's __SERVER)
  std::string hint;  // the cluster resource of a disk, partition or CSV; spares find_subject() a search of all disks
  bool is_class = false;

  const Value& get(std::string_view member) const;  // returns a null value if there is no such member
  void set(std::string_view member, Value value);   // converts `value` to the member's type, or throws a Failure

  // These return WMI's __RELPATH and __PATH, or an empty string if a key is missing. path() also needs `server`.
  std::string relative_path() const;
  std::string path() const;
};

using NamedValues = std::vector<std::pair<std::string, Value>>;

InstancePtr share(Instance instance);
Instance describe(ClassPtr type);

// Converts `instance` to `type`, which is the same WMI class with more or fewer properties. Added properties are null.
Instance as_instance_of(const ClassPtr& type, Instance instance);

// Returns whether two values are equal. Embedded objects are compared by content, not by pointer.
bool same_value(const Value& a, const Value& b);
bool same_values(const Instance& a, const Instance& b);

// Returns the values of `now` that differ from `before`. An embedded object is reduced to its changed members.
NamedValues changes_of(const Instance& before, const Instance& now);

// Returns `text` as a quoted and escaped string literal for WQL, MOF or an object path.
std::string string_constant(std::string_view text);

}  // namespace clus::cim
