#pragma once
// Adds the role of a virtual machine. Nothing runs in it, which is enough for programs that list, move and drain.
// The role stays if a core resource or its start fails.
#include "tasks/task.hpp"

namespace clus::tasks {

struct VirtualMachineRequest {
  std::string name{};
  std::string role{}, id{}, folder{};     // each may be empty
  Defaults defaults = Defaults::Windows;  // with a folder, and the core resources of a Hyper-V cluster
  bool starts = false;
};

// Returns its group.
Handle add_virtual_machine(const Caller& caller, const Handle& cluster, const VirtualMachineRequest& request);

// Each gives the core group a resource, unless it has that one or the cluster lacks its type.
void add_storage_qos(const Caller& caller, const Handle& cluster);
void add_virtual_machine_wmi(const Caller& caller, const Handle& cluster);

}  // namespace clus::tasks
