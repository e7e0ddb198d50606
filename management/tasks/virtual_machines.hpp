#pragma once
// Adds a virtual machine role. No guest runs, which suffices for programs that list, move and drain roles. The role is
// kept if starting it, or adding the Hyper-V core resources, fails.
#include "tasks/task.hpp"

namespace clus::tasks {

struct VirtualMachineRequest {
  std::string name{};
  std::string role{}, id{}, folder{};     // optional: the group's name, the VM's ID, and its configuration folder
  Defaults defaults = Defaults::Windows;  // Defaults::Windows adds VmStoreRootPath and Hyper-V's core resources
  bool starts = false;
};

// Adds a virtual machine role, and returns its group. The VM's ID defaults to the ID of the group.
Handle add_virtual_machine(const Caller& caller, const Handle& cluster, const VirtualMachineRequest& request);

// Each of these two functions adds a resource to the core cluster group, unless the cluster lacks the resource type or
// already has a resource of that type.
void add_storage_qos(const Caller& caller, const Handle& cluster);
void add_virtual_machine_wmi(const Caller& caller, const Handle& cluster);

}  // namespace clus::tasks
