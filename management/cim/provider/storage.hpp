#pragma once
// Supplies the WMI instances of disks, partitions and CSVs. The cluster API has no handles for these, so they are
// decoded from the control codes of a Physical Disk resource, and are read-only.
//
// Subject::name is the name of that resource. For partitions and CSVs, Subject::common() also returns
// "PartitionNumber". The results are valid only while their Connection exists.
#include "cim/provider/subject.hpp"
#include "tasks/disks.hpp"

namespace clus::cim {

using tasks::kDiskType;

bool is_shared_volume(Subject& resource);

// Returns whether `type` is the class of disks, partitions or CSVs, whose instances belong to a disk resource.
bool lies_on_resource(const Class& type);

Subjects storage_of(Subject& resource, const ClassPtr& type);
Subjects all_storage(Connection& connection, const ClassPtr& type);

// Returns the disks that can be added to the cluster. Each is named after the resource that adding it would create.
Subjects available_disks(Connection& connection, const ClassPtr& type);

}  // namespace clus::cim
