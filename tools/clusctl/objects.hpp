#pragma once
// Opens the objects that a user names. The handles are the client's; this adds the hints for a wrong name.
#include <optional>
#include <string>
#include <vector>

#include "client/handle.hpp"
#include "failure.hpp"

namespace clusctl {

using clus::client::Handle, clus::client::owned;

enum class Kind { Cluster, Node, Group, Resource, Type, Network, Interface };

struct KindInfo {
  const char *noun, *nouns;  // as people say
  DWORD listed;              // CLUSTER_ENUM; 0: there is one of it
  CLUSTER_CONTROL_OBJECT controlled;
  DWORD not_found;  // with which opening ends
};
const KindInfo& info(Kind kind);

// An empty name: the cluster of this computer. A failure says how to name one, or which one may have been meant.
Handle open_cluster(const std::string& name);

// Returns nothing instead, and the failure without a hint.
std::optional<Handle> try_open_cluster(const std::string& name, Failure* failed = nullptr);

// A failure says which objects there are, or which one may have been meant.
Handle open_object(HCLUSTER cluster, Kind kind, const std::string& name);
Handle open_node(HCLUSTER cluster, const std::string& name);
Handle open_group(HCLUSTER cluster, const std::string& name);
Handle open_resource(HCLUSTER cluster, const std::string& name);
Handle open_network(HCLUSTER cluster, const std::string& name);

// Returns the names of these nodes as the cluster spells them. Fails as open_node() does.
std::vector<std::string> node_names(HCLUSTER cluster, std::vector<std::string> words);

// Returns nothing after any failure.
std::optional<Handle> open_if_possible(HCLUSTER cluster, Kind kind, const std::string& name);

// What there is of a kind, by name.
std::vector<std::string> names_of(HCLUSTER cluster, Kind kind);

// Throws the failure of a call that was given the name of an object; when there is none of it, with a hint as above.
[[noreturn]] void fail_to_open(Failure failed, HCLUSTER cluster, Kind kind, const std::string& name);

// That of a call that looked for a cluster by its name, or for that of this computer.
[[noreturn]] void fail_to_open_cluster(Failure failed, const std::string& name);

}  // namespace clusctl
