#pragma once
// What an HKEY of the cluster registry stands for. It is no key of the system's registry.
#include <memory>

#include "api/edge/objects.hpp"
#include "model/registry/key_reader.hpp"

namespace clus::api {

inline constexpr REGSAM kReadControl = 0x20000;   // READ_CONTROL

struct KeyObject : Object {
  static constexpr Kind kKind = Kind::Key;
  KeyObject(std::shared_ptr<ClusterObject> its_cluster, model::registry::Key key, REGSAM its_access, bool may_change)
      : Object(kKind), cluster(std::move(its_cluster)), access(its_access), writable(may_change), reader(std::move(key)) {}

  const model::registry::Key& key() const { return reader.key(); }
  model::Context model() const { return cluster->model(); }
  Status exists() const { return model::registry::check(model(), key()); }     // KeyDeleted

  const std::shared_ptr<ClusterObject> cluster;
  const REGSAM access;                    // granted: specific rights only
  const bool writable;                    // as the handle was that it has come from
  model::registry::KeyReader reader;
};

// A live key whose cluster is still there. InvalidHandle; AccessDenied: not opened with this right; RpcServerUnavailable.
Result<std::shared_ptr<KeyObject>> key_of(HKEY handle, REGSAM right);

// The same, for a call that begins something with the key and does not look at it yet. KeyDeleted.
Result<std::shared_ptr<KeyObject>> existing_key(HKEY handle, REGSAM right);

// The same, for a call that changes what is there through any key that does not come from a handle opened for reading.
Result<std::shared_ptr<KeyObject>> changeable_key(HKEY handle);

// What samDesired grants: generic rights become those of a registry, MAXIMUM_ALLOWED all that there is. `writable`: what the key
// is asked from may be changed. AccessDenied: it may not, and that is desired.
Result<REGSAM> read_rights(REGSAM desired, bool writable);

// A new handle of a key.
Result<void*> open_key(const std::shared_ptr<ClusterObject>& cluster, model::registry::Key key, REGSAM desired, bool writable);

// The text of a path or of the name of a value. A null name is that of the default value.
Result<std::string> read_path(LPCWSTR text);
Result<std::string> read_subkey(LPCWSTR text);       // in a batch, where null is the key itself
Result<std::string> read_value_name(LPCWSTR text);

// What protects the key: its own descriptor, that of a key above, or the default.
Result<std::string> descriptor_of(const KeyObject& key);

FILETIME to_filetime(std::int64_t ms);    // since 1970 to 100 ns since 1601

// Data under the rules of the buffers of values: null asks for the size; too small a one stays unchanged (MoreData).
Status copy_data(std::string_view data, LPBYTE buffer, LPDWORD bytes);

}  // namespace clus::api
