#pragma once
// Disks, partitions and shared volumes. Each has the name of its resource, and the last two the common property
// PartitionNumber.
//
// The C API has no handles for them. They are decoded at once from the control codes of a Physical Disk resource, so
// their Subjects are complete and read-only. Results borrow the Connection; see subject.hpp.
#include "cim/provider/subject.hpp"
#include "tasks/disks.hpp"

namespace clus::cim {

using tasks::kDiskType;

bool is_shared_volume(Subject& resource);

// Returns whether it is one of those three classes.
bool lies_on_resource(const Class& type);

Subjects storage_of(Subject& resource, const ClassPtr& type);
Subjects all_storage(Connection& connection, const ClassPtr& type);

// Each has the name of the resource that it would become.
Subjects available_disks(Connection& connection, const ClassPtr& type);

}  // namespace clus::cim
