#pragma once
// The registry of one cluster within one transaction: what the calls and commands of model/registry.hpp are made of.
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/hosting/effects.hpp"
#include "model/registry/limits.hpp"
#include "model/registry/registry.hpp"
#include "model/state/objects/key_values.hpp"

namespace clus::model::registry {

class Tree {
 public:
  Tree(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}
  void finish() { put_down(); }      // after the last change

  store::Revision created(const std::string& path);
  bool exists(const std::string& path);
  bool has_subkeys(const std::string& path);

  // With all keys above it. AccessDenied: it would be the key of an object.
  Status make(const std::string& path, bool& is_new);
  // With all below it. AccessDenied: a key of the cluster itself.
  Status remove(const std::string& path);

  // Of keys that are there.
  std::optional<Value> value(const std::string& path, const std::string& name);
  std::optional<Value> implied(const std::string& path, const std::string& name);   // the same, unless it is as it is stored
  // AccessDenied: it would be another one of those by which the cluster finds its parts.
  Status set(const std::string& path, const Value& value);
  Status unset(const std::string& path, const std::string& name);   // FileNotFound

  std::string security(const std::string& path);                     // empty: none has been set on it or above
  void set_security(const std::string& path, std::string descriptor);

  void write_batch(std::string row, const Record& replaced);         // see replaced_values_key()
  const std::string& cluster_id() const { return cluster_id_; }
  const Effects& effects() const { return effects_; }                // of the values that were set or removed

  struct Made { std::size_t keys = 0, path_bytes = 0; };
  const Made& made() const { return made_; }

 private:
  // Keys stay in hand, so that a thousand commands of a batch do not read and write one record a thousand times.
  KeyValues& in_hand(const std::string& path);
  void put_down();
  void put_down_others(const std::string& path);
  void put_down_subtree(const std::string& path);
  void touch(const std::string& path);

  Transaction& tx_;
  const std::string cluster_id_;
  std::map<std::string, KeyValues> in_hand_;      // by their folded paths
  Made made_;
  Effects effects_;
};

// Runs `body` over the cluster's registry in a transaction. InvalidState, RpcServerUnavailable: the
// cluster is not to be changed, as complete_cluster() says. KeyDeleted: `key` is no more. `also_foreseen`: keys of the store.
Status change(Context context, const Key& key, const std::function<Status(Tree&)>& body,
              const std::vector<std::string>& also_foreseen = {});

// Path of the key above; of the root: the root.
std::string parent_of(const std::string& path);

}  // namespace clus::model::registry
