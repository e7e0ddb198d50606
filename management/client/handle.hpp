#pragma once
// An open object of a cluster. Copies share the handle, and the cluster's own must outlive them.
// The last copy closes it. Any thread may call; failures are raised, see error.hpp.
#include <optional>

#include "client/calls.hpp"

namespace clus::client {

class Handle {
 public:
  // Opens it by its name or ID. A cluster has no parent, and the local one no name.
  Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, const std::string& name);
  // Takes one that is open.
  Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, std::shared_ptr<void> opened);
  // Refers to a cluster that the caller closes.
  explicit Handle(HCLUSTER cluster);

  CLUSTER_CONTROL_OBJECT kind() const { return kind_; }
  template <class Raw>
  Raw as() const {
    return static_cast<Raw>(raw_.get());
  }
  HCLUSTER cluster() const { return kind_ == CLUS_OBJECT_CLUSTER ? as<HCLUSTER>() : parent_; }
  HNODE node() const { return as<HNODE>(); }
  HGROUP group() const { return as<HGROUP>(); }
  HRESOURCE resource() const { return as<HRESOURCE>(); }
  HGROUPSET set() const { return as<HGROUPSET>(); }

  // Both open another object of the same cluster. The second returns nothing if there is none.
  Handle open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) const { return {cluster(), kind, name}; }
  std::optional<Handle> try_open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) const;

  // These take a CLCTL_* function or a whole control code. The first three return their failure.
  DWORD control(DWORD function, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_returned) const;
  DWORD send(DWORD function, std::string input) const;
  DWORD receive(DWORD function, std::string& answer, std::string input = {}) const;
  void tell(DWORD function, std::string input) const;
  std::string ask(DWORD function, std::string input = {}) const;
  std::string ask_text(DWORD function) const;
  // Returns nothing if this object, in its present state, has no answer.
  std::optional<std::string> try_ask(DWORD function, std::string input = {}) const;

  std::string name() const { return ask_text(CLCTL_GET_NAME); }
  std::string id() const { return ask_text(CLCTL_GET_ID); }

  // Lists what belongs to a cluster, a group, a resource, a network or a resource type.
  Texts list(DWORD what) const;

 private:
  HCLUSTER parent_;
  CLUSTER_CONTROL_OBJECT kind_;
  WideText name_;
  std::shared_ptr<void> raw_;
};

// Returns whether a code says that an object does not exist, or no longer.
bool is_gone(DWORD code);

std::string name_of_cluster(HCLUSTER cluster);
// Returns the state of a group, and its owner.
std::pair<CLUSTER_GROUP_STATE, std::string> group_state(HGROUP group);
std::string group_of(HRESOURCE resource);

}  // namespace clus::client
