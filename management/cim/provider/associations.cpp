#include "cim/provider/associations.hpp"

#include <array>

#include "cim/provider/lookup.hpp"
#include "cim/provider/objects.hpp"
#include "cim/provider/storage.hpp"

namespace clus::cim {
namespace {

// One direction of an association: returns the instances of the given class that are linked to the given instance.
using Step = std::function<Subjects(Subject&, const ClassPtr&)>;

Step to_listed(DWORD what) {
  return [what](Subject& from, const ClassPtr& to) {
    return objects_named(from.connection, kind_of(*to).value(), from.handle().list(what));
  };
}

Step to_named_in(const char* member) {
  return [member](Subject& from, const ClassPtr& to) {
    return objects_named(from.connection, kind_of(*to).value(), {from.text(member)});
  };
}

Subjects to_all(Subject& from, const ClassPtr& to) { return all_subjects(from.connection, to); }
Subjects to_resource(Subject& from, const ClassPtr&) {
  return {object_named(from.connection, CLUS_OBJECT_RESOURCE, from.name)};
}
Subjects to_witness(Subject& from, const ClassPtr&) { return witness_of(from.connection); }
Subjects to_resources_of_type(Subject& from, const ClassPtr& to) {
  return by_name(to_listed(CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES)(from, to));
}

Step via_resource(const Step& step) {
  return [step](Subject& from, const ClassPtr& to) {
    return gather(to_resource(from, to), [&](Subject& resource) { return step(resource, to); });
  };
}

Subjects to_same_partition(Subject& from, const ClassPtr& to) {
  return keep_if(via_resource(storage_of)(from, to),
                 [&](Subject& each) { return each.common("PartitionNumber") == from.common("PartitionNumber"); });
}

// Returns two functions that find the instances linked by `association`, one for each direction. A direction without a
// direct lookup is null; follow() then searches all instances with the other function.
std::array<Step, 2> steps_of(const Class& association) {
  const std::string name = association.name.substr(association.name.find('_') + 1);
  if (name == "ResourceGroupToResource") return {to_listed(CLUSTER_GROUP_ENUM_CONTAINS), to_named_in("OwnerGroup")};
  if (name == "ResourceTypeToResource") return {to_resources_of_type, to_named_in("Type")};
  if (name == "ResourceToDependentResource")  // WMI's "Dependent" is the resource that is depended on
    return {to_listed(CLUSTER_RESOURCE_ENUM_DEPENDS), to_listed(CLUSTER_RESOURCE_ENUM_PROVIDES)};
  if (name == "ResourceGroupToPreferredNode") return {to_listed(CLUSTER_GROUP_ENUM_NODES), nullptr};
  if (name == "ResourceToPossibleOwner") return {to_listed(CLUSTER_RESOURCE_ENUM_NODES), nullptr};
  if (name == "ResourceTypeToPossibleOwner") return {to_listed(CLUSTER_RESOURCE_TYPE_ENUM_NODES), nullptr};
  if (name == "NodeToActiveGroup" || name == "NodeToActiveResource") return {nullptr, to_named_in("OwnerNode")};
  if (name == "NodeToNetworkInterface") return {nullptr, to_named_in("Node")};
  if (name == "NetworkToNetworkInterface") return {nullptr, to_named_in("Network")};
  if (name == "ResourceToDisk" || name == "ResourceToDiskPartition") return {storage_of, to_resource};
  if (name == "DiskToDiskPartition") return {via_resource(storage_of), via_resource(storage_of)};
  if (name == "ClusterSharedVolumeToResource") return {to_resource, storage_of};
  if (name == "ClusterSharedVolumeToPartition") return {to_same_partition, to_same_partition};
  if (name == "ClusterSharedVolumeToNode") return {via_resource(to_named_in("OwnerNode")), nullptr};
  if (name == "ClusterToQuorumResource") return {to_witness, nullptr};
  if (name.starts_with("ClusterTo")) return {to_all, to_all};
  throw std::logic_error("Nothing follows " + association.name);
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the returned array owns its functions

}  // namespace

Subjects follow(Subject& start, const Class& association, std::size_t end) {
  const auto steps = steps_of(association);
  const ClassPtr& other = class_named(association.members[1 - end].refers_to);
  if (steps[end]) return steps[end](start, other);
  return keep_if(all_subjects(start.connection, other), [&](Subject& each) {
    return std::ranges::any_of(steps[1 - end](each, start.type),
                               [&](const SubjectPtr& found) { return same_name(found->name, start.name); });
  });
}

Subjects links_at(Subject& start, const ClassPtr& association, std::size_t end) {
  const InstancePtr here = share(start.keys());
  const auto keys = association->keys();
  return gather(follow(start, *association, end), [&](Subject& other) {
    return Subjects{known_subject(start.connection, association, start.name,
                                  {{keys[end].name, here}, {keys[1 - end].name, share(other.keys())}})};
  });
}

Subjects all_links(Connection& connection, const ClassPtr& association) {
  const std::size_t end = steps_of(*association)[0] ? 0 : 1;
  return gather(all_subjects(connection, class_named(association->members[end].refers_to)),
                [&](Subject& each) { return links_at(each, association, end); });
}

}  // namespace clus::cim
