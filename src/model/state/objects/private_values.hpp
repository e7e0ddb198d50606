#pragma once
// Computes the effective values of an object's private properties. Control codes and registry functions both report
// these values.
#include <span>
#include <string>
#include <string_view>

#include "failover/group.hpp"
#include "model/catalog/object_kind.hpp"
#include "model/catalog/property.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns whether a private property, such as StatusDNS, is computed from the resource's current state instead of being
// read from the registry.
bool tells_state(std::string_view property);

class PrivateValues {
 public:
  // `key` is the registry key of the object whose private properties are read.
  PrivateValues(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& key);

  // Returns the definitions of the object's private properties. Empty unless the object is a resource or resource type.
  std::span<const Property> properties() const { return properties_; }

  // Returns the effective value of a private property: the computed state, or else `stored`, or else the value set on
  // the resource's type, or else the default (MS-CMRP 3.1.1.9.1). `stored` is null if the object has no value of its
  // own.
  Value value(const Property& property, const Value* stored) const;

 private:
  std::optional<Value> inherited(const Property& property) const;

  Transaction& tx_;
  const std::string& cluster_id_;
  const std::string id_;
  const std::string type_;  // resource type name; empty unless the object is a resource
  const std::span<const Property> properties_;
};

// Notes in `row` whether a virtual machine that has just gone offline is saved or off, for its VmState. `before` is the
// resource's previous state. Does nothing for resources of other types.
void record_stop_of_machine(Transaction& tx, const std::string& cluster_id, const failover::Resource& resource,
                            ResourceState before, Record& row);

}  // namespace clus::model
