#pragma once
// What may be a name: of a cluster or a node, which others look up as names of computers, and of what a cluster has.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "base/result.hpp"

namespace clus::model {

// A DNS name whose labels have 1 to 63 characters out of letters, digits, '-', '_' and what is not ASCII and can be seen
// (see has_unseen()), neither begin nor end with '-', with at most 255 characters in all; a first label of digits alone
// would read as an address.
// Returns the first label, the name by which the object goes. Otherwise InvalidName and why, in `reason`.
Result<std::string> check_name(std::string_view name, std::string& reason);

// Returns the first space outside ASCII, such as U+00A0, or 0 if the name has none.
char16_t first_unicode_space(std::string_view name);

// Checks a name that a cluster, node or computer is to get. Unlike check_name(), also refuses the spaces of Unicode,
// which a stored name can have.
Result<std::string> check_name_to_assign(std::string_view name, std::string& reason);

// What a caller of setup means by the name of a cluster.
struct ClusterName {
  std::string label;
  std::string domain;             // empty: the name has none
};

// Reads a DNS name, or a distinguished name such as CN=C1,OU=Clusters,DC=corp,DC=example, whose CN is a DNS name. Its
// other components than CN and DC are ignored. Otherwise InvalidName and why, in `reason`.
Result<ClusterName> read_cluster_name(std::string_view text, std::string& reason);

// Returns the label of such a name, or an invalid name as it is.
std::string label_of_cluster(std::string_view text);

// The name of a group, a resource, a network and the like: one to kMaxObjectName characters that can be seen, and not
// only spaces (MS-CMRP 3.1.1.1.1). InvalidName.
inline constexpr std::size_t kMaxObjectName = 260;
Status check_object_name(std::string_view name);

// Names of clusters and nodes are the same when they are equal in any case up to the first dot.
std::string name_key(std::string_view name);

// Returns what follows the first label, without a final dot; empty: the name has no domain.
std::string_view domain_of(std::string_view name);

// Returns the name with the domain, unless it has one or the domain is empty.
std::string qualified_name(std::string_view name, std::string_view domain);

// The form that NetBIOS knows: the first 15 characters of the first label, in capitals.
std::string netbios_name(std::string_view name);

// Returns whether the name has as many characters as NetBIOS permits, so that it may stand for a longer one.
bool may_be_shortened(std::string_view name);

// In the order of their names in any case; those before `first` stay. Every name is folded once.
template <class Named>
void sort_by_name(std::vector<Named>& all, std::size_t first = 0) {
  std::vector<std::pair<std::string, Named>> folded;
  folded.reserve(all.size() - first);
  for (std::size_t i = first; i < all.size(); ++i) folded.emplace_back(fold_case(all[i].name), std::move(all[i]));
  std::stable_sort(folded.begin(), folded.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  for (std::size_t i = 0; i < folded.size(); ++i) all[first + i] = std::move(folded[i].second);
}

}  // namespace clus::model
