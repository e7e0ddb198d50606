#pragma once
// The stored indexes of a cluster. An index finds rows by their terms, such as the groups of a node by its number.
// Transaction maintains all of them at each commit, and answers from them: see Transaction::find().
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/object_kind.hpp"
#include "model/record.hpp"

namespace clus::model {

// The values of a group's run-time row that are indexed. state/objects/objects.hpp names the others.
namespace value {
inline constexpr char kOwner[] = "Owner", kAway[] = "Away", kDrainedFrom[] = "DrainedFrom", kFailedOn[] = "FailedOn";
inline constexpr char kOnlineSince[] = "OnlineSince";
}  // namespace value

inline constexpr char kNodeWeight[] = "NodeWeight";  // value of the key of a node

// CLUSGROUP_TYPE
inline constexpr std::uint32_t kGroupTypeCore = 1, kGroupTypeStorage = 2, kGroupTypeSharedVolume = 4;

// The keys right below the root that hold dependency expressions: of resources, and of groups and group sets.
inline constexpr char kResourceDependencies[] = "Dependencies", kGroupDependencies[] = "GroupDependencies";

using Terms = std::vector<std::string>;

struct Index {
  const char* name = nullptr;                                  // the prefix of its entries within the cluster
  std::string (*rows)(std::string_view cluster_id) = nullptr;  // returns the prefix of the rows that it indexes
  Terms (*terms)(const Record& row) = nullptr;
  bool is_counted = false;  // it also stores how many rows have each term

  std::string entries(std::string_view cluster_id) const;  // prefix
  std::string entries(std::string_view cluster_id,
                      std::string_view term) const;       // prefix; the rest of a row's key follows
  std::string counts(std::string_view cluster_id) const;  // prefix; a term follows
};

namespace indexes {

// Run-time rows of groups.
extern const Index kByOwner;      // the number of the node
extern const Index kByCondition;  // these terms:
inline constexpr char kNotOnline[] = "not online", kAway[] = "away";
std::string drained_from(std::uint32_t node);
std::string failed_on(std::uint32_t node);
std::string of_drained_groups(std::string_view cluster_id);  // the prefix of the entries of drained_from()

// Keys of objects.
extern const Index kWeightlessNodes;  // "0"
extern const Index kGroupsByType;     // CLUSGROUP_TYPE, of the three above
extern const Index kGroupsByClass;    // anti-affinity class
extern const Index kResourcesByType;  // folded
extern const Index kRulesByGroup;     // id
extern const Index kSetsByGroup;      // id, and these terms:
inline constexpr char kGlobal[] = "global", kWaitsElsewhere[] = "elsewhere";

// Dependency expressions that stand in rows of their own, by the ids that they name.
extern const Index kResourcesByProvider, kGroupsByProvider;

// All of the above, in the order in which they are rebuilt. A change of them needs a new version in signature.cpp.
std::span<const Index* const> rebuilt();

// Keys of objects by their folded names. Every release maintains these, so they are always complete.
std::span<const Index> of_names();
const Index* by_name(ObjectKind kind);  // null: the kind has none

}  // namespace indexes
}  // namespace clus::model
