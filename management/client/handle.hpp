#pragma once
// An open cluster, or an open object of a cluster. Copies share the API handle, and the last copy closes it. The
// cluster's handle must outlive the handles of its objects. Thread-safe. Failures throw: see error.hpp.
#include <optional>

#include "client/calls.hpp"

namespace clus::client {

class Handle {
 public:
  // Opens an object by its name or ID. To open a cluster, pass a null `parent`; an empty name means the local cluster.
  Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, const std::string& name);
  // Wraps a handle that is already open.
  Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, std::shared_ptr<void> opened);
  // Borrows a cluster handle, which the caller must still close.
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

  // Open another object of this cluster. try_open() returns nothing if the object is not found. Resource types and
  // affinity rules have no API handle, so opening them does not check that they exist.
  Handle open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) const { return {cluster(), kind, name}; }
  std::optional<Handle> try_open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) const;

  // Send a control code to this object. `function` is a CLCTL_* value or a complete control code. control(), send() and
  // receive() return the Win32 error; tell(), ask() and ask_text() throw it.
  DWORD control(DWORD function, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_returned) const;
  DWORD send(DWORD function, std::string input) const;
  DWORD receive(DWORD function, std::string& answer, std::string input = {}) const;
  void tell(DWORD function, std::string input) const;
  std::string ask(DWORD function, std::string input = {}) const;
  std::string ask_text(DWORD function) const;
  // Sends a control code and returns its output. Returns nothing if the object does not support the code, is not
  // online, or lacks the requested data.
  std::optional<std::string> try_ask(DWORD function, std::string input = {}) const;

  std::string name() const { return ask_text(CLCTL_GET_NAME); }
  std::string id() const { return ask_text(CLCTL_GET_ID); }

  // Lists the names of an object's contents or relations, such as a group's resources. `what` holds the enumeration
  // flags for this kind of object: a cluster, group, resource, network or resource type.
  Texts list(DWORD what) const;

 private:
  HCLUSTER parent_;
  CLUSTER_CONTROL_OBJECT kind_;
  WideText name_;
  std::shared_ptr<void> raw_;
};

// Returns whether a Win32 error means that an object does not exist or has been deleted.
bool is_gone(DWORD code);

std::string name_of_cluster(HCLUSTER cluster);
// Returns the state of a group, and the name of its owner node.
std::pair<CLUSTER_GROUP_STATE, std::string> group_state(HGROUP group);
std::string group_of(HRESOURCE resource);

}  // namespace clus::client
