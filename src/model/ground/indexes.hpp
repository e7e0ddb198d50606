#pragma once
// The secondary indexes that are stored with a cluster. An index maps terms to rows, such as a node number to the
// node's groups. Transaction maintains the indexes when it commits, and queries them in Transaction::find().
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/catalog/object_kind.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

// Names of the indexed values in a group's run-time row. state/objects/objects.hpp has the other value names.
namespace value {
inline constexpr char kOwner[] = "Owner", kAway[] = "Away", kDrainedFrom[] = "DrainedFrom", kFailedOn[] = "FailedOn";
inline constexpr char kOnlineSince[] = "OnlineSince";
}  // namespace value

inline constexpr char kNodeWeight[] = "NodeWeight";  // a value in a node's registry key

// Values of the Windows enumeration CLUSGROUP_TYPE.
inline constexpr std::uint32_t kGroupTypeCore = 1, kGroupTypeStorage = 2, kGroupTypeSharedVolume = 4;

// The top-level registry keys that hold the dependency expressions of resources, and of groups and group sets.
inline constexpr char kResourceDependencies[] = "Dependencies", kGroupDependencies[] = "GroupDependencies";

using Terms = std::vector<std::string>;

struct Index {
  const char* name = nullptr;  // the key prefix of the index's entries, relative to the cluster
  std::string (*rows)(std::string_view cluster_id) = nullptr;  // returns the key prefix of the indexed rows
  Terms (*terms)(const Record& row) = nullptr;
  bool is_counted = false;  // the index also stores how many rows have each term

  std::string entries(std::string_view cluster_id) const;  // returns the key prefix of all entries of the index

  // Returns the key prefix of the index entries for `term`. The rest of an entry's key identifies the indexed row.
  std::string entries(std::string_view cluster_id, std::string_view term) const;
  std::string counts(std::string_view cluster_id) const;  // returns the key prefix of the per-term row counts
};

namespace indexes {

// Indexes the run-time rows of groups by the number of their owner node.
extern const Index kByOwner;
// Indexes groups by condition: not fully online, eligible for failback, drained from a node, or failed on a node.
extern const Index kByCondition;
inline constexpr char kNotOnline[] = "not online", kAway[] = "away";
std::string drained_from(std::uint32_t node);
std::string failed_on(std::uint32_t node);
// Returns the key prefix of the index entries of all drained groups, whichever node they were drained from.
std::string of_drained_groups(std::string_view cluster_id);

extern const Index kWeightlessNodes;  // indexes the nodes whose NodeWeight is 0
extern const Index kGroupsByType;     // indexes core, storage and CSV groups by CLUSGROUP_TYPE
extern const Index kGroupsByClass;    // indexes groups by anti-affinity class name
extern const Index kResourcesByType;  // indexes resources by case-folded type name
extern const Index kRulesByGroup;     // indexes affinity rules by the IDs of their groups
extern const Index kSetsByGroup;      // indexes group sets by member ID, and by being global or having remote providers
inline constexpr char kGlobal[] = "global", kWaitsElsewhere[] = "elsewhere";

// Indexes the Parameters keys of resources by their network names, and the IDs of their disks and virtual machines.
extern const Index kParametersByIdentity;

// Reverse dependency indexes: they map a provider's ID to the dependency expressions that name it. Only expressions
// stored in separate rows are covered.
extern const Index kResourcesByProvider, kGroupsByProvider;

// Returns the indexes that must be rebuilt after a commit has invalidated them, in rebuild order: all but the name
// indexes. Changing the list requires a new kIndexVersion in signature.cpp.
std::span<const Index* const> rebuilt();

// Returns the indexes of objects by case-folded name. Every library version maintains these, so they are always
// complete.
std::span<const Index> of_names();
const Index* by_name(ObjectKind kind);  // returns the name index of a kind of object, or null if it has none

}  // namespace indexes
}  // namespace clus::model
