#pragma once
// Implements MI_Instance. Instances from the client are read only through their function tables, so they may also come
// from the system's MI.
//
// An operation owns the instances that it returns; the client owns those that it creates or clones. An instance has no
// lock: several threads may read it, but none while another changes it.
#include "wmi/mi/class.hpp"

namespace clus::wmi::mi {

std::shared_ptr<Instance> make_instance(const cim::Instance& from);
std::shared_ptr<Instance> clone_of(const Instance& instance);

// Creates an MI_Instance, which the caller must free with MI_Instance_Delete. If `description` is null, the instance
// starts without elements.
Instance* new_instance(Text class_name, const DescriptionPtr& description);

std::wstring namespace_of(const cim::Class& type);

// Returns the properties of an MI_Instance that the client has modified, and all non-null embedded objects.
cim::NamedValues read_changes(const Instance& instance);

// Converts an MI_Instance to a cim::Instance. Copies only the keys if `is_path`, and otherwise only the modified
// elements.
cim::Instance read_object(const Instance& instance, bool is_path);

}  // namespace clus::wmi::mi
