#pragma once
// A computer that is asked, and its cluster, which is opened when it is first needed. The library stays on its state
// folder while any handle is open, so a connection lasts for one operation.
//
// A function of engine.hpp keeps it on its stack, and only that thread uses it. It owns the cluster handle, and must
// outlive its Subjects. It caches the name, the build and the answering node, so all results of an operation agree on
// them.
#include <map>

#include "cim/engine.hpp"
#include "cim/provider/calls.hpp"

namespace clus::cim {

class Connection {
 public:
  explicit Connection(const Target& target);

  const Handle& cluster();
  HCLUSTER raw() { return cluster().as<HCLUSTER>(); }
  Handle open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) { return {raw(), kind, name}; }
  std::optional<Handle> try_open(CLUSTER_CONTROL_OBJECT kind,
                                 const std::string& name);  // nothing: it has no such object

  const RegistryKey& registry();
  const std::string& cluster_name();
  std::uint32_t build();  // of Windows

  // Returns the node that was named; for the name of the cluster or of a role, the node that owns it.
  const std::string& server();

  // These need no running cluster.
  std::string host() const { return host_.empty() ? "localhost" : host_; }
  DWORD node_state() const;
  bool has_feature() const;
  bool has_namespace();

  struct Listed {
    std::string id, name;
  };
  std::vector<Listed> list(DWORD what);  // CLUSTER_ENUM

  // These use the test interface, because the API has no such functions.
  bool fails_incomplete_moves();
  void warn_of_incomplete_move(const std::string& method, DWORD code, const std::string& group);
  void set_service(const std::string& node, bool runs);

  std::vector<Failure> failures;  // of instances that a list has left out

  // Answers that all objects of a type share, by the type and the control function.
  std::map<std::pair<std::string, DWORD>, std::optional<std::string>> answers_of_types;

 private:
  const std::string host_, opened_by_;
  std::optional<Handle> cluster_;
  RegistryKey registry_;
  std::string cluster_name_, server_;
  std::uint32_t build_ = 0;
};

// Returns the state of a group, and its owner.
std::pair<DWORD, std::string> group_state(const Handle& group);

}  // namespace clus::cim
