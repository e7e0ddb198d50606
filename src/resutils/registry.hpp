#pragma once
// Reads and writes values of the cluster registry through the public API.
#include <optional>
#include <vector>

#include "property_list/registry_values.hpp"
#include "resutils/objects.hpp"

namespace clus::resutils {

using property_list::StoredValue;

Result<Closing<HKEY>> open_key(HKEY key, LPCWSTR path, REGSAM rights);
Result<Closing<HKEY>> create_key(HKEY key, LPCWSTR path, REGSAM rights);

// Reads a registry value of `key`; the overload reads from a subkey. Fails with FileNotFound if the value or subkey is
// missing.
Result<StoredValue> read_value(HKEY key, LPCWSTR name);
Result<StoredValue> read_value(HKEY key, const Text& subkey, LPCWSTR name);

// Returns the values of a key as properties. Skips the unnamed default value.
Result<std::vector<property_list::ListedProperty>> read_values(HKEY key);

Status write_value(HKEY key, LPCWSTR name, DWORD type, std::string_view data);

// A cluster registry batch, whose commands are applied atomically.
class Batch {
 public:
  explicit Batch(HKEY key);
  void add(CLUSTER_REG_COMMAND command, LPCWSTR name, const StoredValue& value = {});
  Status commit();  // returns the first error from creating, filling or committing the batch

  bool is_refused() const { return !batch_ && error_ == Error::AccessDenied; }

 private:
  Closing<HREGBATCH> batch_;
  Error error_ = Error::None;
};

struct Write {
  Text subkey, name;
  std::optional<StoredValue> value;  // nullopt deletes the value
};

// Applies the writes, skipping unchanged values unless `force` is set. Atomic if the key's access rights allow a batch.
Status write_values(HKEY key, std::vector<Write> writes, bool force);

}  // namespace clus::resutils
