#pragma once
// A Connection gives one WMI operation access to a computer, and opens that computer's cluster at first use. It is not
// reused, because an open handle would keep clusapi from switching to another test's simulated clusters.
//
// Only the operation's thread uses a Connection, which must outlive its Subjects. It caches the cluster's name, the
// Windows build and the answering node, so all results of the operation agree on them.
#include <map>

#include "cim/engine.hpp"
#include "cim/provider/calls.hpp"
#include "client/test_session.hpp"

namespace clus::cim {

class Connection {
 public:
  explicit Connection(const Target& target);

  const Handle& cluster();
  HCLUSTER raw() { return cluster().as<HCLUSTER>(); }
  Handle open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) { return {raw(), kind, name}; }
  // Opens a cluster object by name or ID. Returns nullopt if it is missing; types and affinity rules are not checked.
  std::optional<Handle> try_open(CLUSTER_CONTROL_OBJECT kind, const std::string& name);

  const RegistryKey& registry();
  const std::string& cluster_name();
  std::uint32_t build();  // the cluster's Windows build number

  // Returns the node name for WMI's __SERVER property: the node that the client connected to, or the current owner if
  // the client used the name of a cluster or role.
  const std::string& server();

  // The next four functions describe the target computer, and work even while its cluster service is stopped.
  std::string host() const { return host_.empty() ? "localhost" : host_; }
  DWORD node_state() const;
  bool has_feature() const;
  bool has_namespace();

  struct Listed {
    std::string id, name;
  };
  std::vector<Listed> list(DWORD what);  // enumerates the objects of a CLUSTER_ENUM type

  // Starts or stops a node's cluster service. The cluster API lacks this, so it uses clusapi's test interface.
  void set_service(const std::string& node, bool runs);

  std::vector<Failure> failures;  // errors of the instances that were skipped because they could not be read

  // Caches control code outputs that are the same for all objects of a type, such as their characteristics. The key is
  // ("WMI class/resource type", control code).
  std::map<std::pair<std::string, DWORD>, std::optional<std::string>> answers_of_types;

 private:
  // If the client reconnects, lets this thread use an offline name while the returned session exists. The session would
  // also let DestroyCluster ignore roles, so it must end before the operation changes anything.
  std::optional<client::TestSession> allow_offline_name() const;

  const std::string host_, opened_by_;
  const bool reconnects_;
  std::optional<Handle> cluster_;
  RegistryKey registry_;
  std::string cluster_name_, server_;
  std::uint32_t build_ = 0;
};

// Returns the state of a group, and its owner.
std::pair<DWORD, std::string> group_state(const Handle& group);

}  // namespace clus::cim
