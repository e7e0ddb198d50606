#pragma once
// What changes of groups and of resources have in common: the records of one resource within a transaction.
#include <string>
#include <vector>

#include "failover/group.hpp"
#include "failover/subnets.hpp"
#include "model/state/objects/objects.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline ResourceState resource_state(const Record& row) {
  return static_cast<ResourceState>(row.number(value::kState, static_cast<std::uint32_t>(ResourceState::Offline)));
}

// Returns the run-time row of a resource that is being made. This decides for good whether it is real.
Record new_resource_row(Transaction& tx, const std::string& cluster_id, const std::string& id, std::string_view type,
                        const std::string& group_id);

// Whether an object is to be online, as its key says: the property PersistentState.
void set_persistent_state(Transaction& tx, const std::string& object_key, bool wanted);

// The cluster cannot be without it.
bool is_core(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// All records of the resource, but for its place in its group and the count of its holder.
void erase_resource(Transaction& tx, const std::string& cluster_id, const std::string& id);

// Change only the list of the group, Contains.
void put_into_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids, const std::string& group_id);
void take_out_of_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids, const std::string& group_id);

// Resources of one group are of another one from now on; where and how they run is the caller's to see to.
void move_to_group(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids,
                   const std::string& from, const std::string& to);

// What an operation may say of what it has begun: its changes are written all the same.
inline bool is_begun(Error outcome) {
  return outcome == Error::None || outcome == Error::IoPending || outcome == Error::ResourceFailed || outcome == Error::ProviderFailed ||
         outcome == Error::DependencyNotFound || outcome == Error::NodeCannotHost || outcome == failover::kDiskNotConnected;
}

// Returns the keys in the registry of the resources that have one of the types, in any case.
Rows resources_of_types(Transaction& tx, const std::string& cluster_id, Terms types);

}  // namespace clus::model
