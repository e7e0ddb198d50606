#pragma once
// MI_Instance. Those of the system are read through their tables, like ours.
//
// An operation owns the instances that it returns. The client owns those that it creates or clones. An instance has no
// lock: several threads may read it, but none while another changes it.
#include "wmi/mi/class.hpp"

namespace clus::wmi::mi {

std::shared_ptr<Instance> make_instance(const cim::Instance& from);
std::shared_ptr<Instance> clone_of(const Instance& instance);

// The caller deletes it through its table. Without a description, the caller also adds the elements.
Instance* new_instance(Text class_name, const DescriptionPtr& description);

std::wstring namespace_of(const cim::Class& type);

// Returns the elements that a client has set.
cim::NamedValues read_changes(const Instance& instance);

// Returns the keys of a path, or else the changes of an embedded object.
cim::Instance read_object(const Instance& instance, bool is_path);

}  // namespace clus::wmi::mi
