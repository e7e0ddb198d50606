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

// FileNotFound: there is no such value, or no such subkey. An empty subkey is the key itself.
Result<StoredValue> read_value(HKEY key, LPCWSTR name);
Result<StoredValue> read_value(HKEY key, const Text& subkey, LPCWSTR name);

// Returns the values of a key as properties. The default value has no name, and is none.
Result<std::vector<property_list::ListedProperty>> read_values(HKEY key);

Status write_value(HKEY key, LPCWSTR name, DWORD type, std::string_view data);

// Commands that happen all together or not at all.
class Batch {
 public:
  explicit Batch(HKEY key);
  void add(CLUSTER_REG_COMMAND command, LPCWSTR name, const StoredValue& value = {});
  Status commit();  // returns the first error of all

  bool is_refused() const { return !batch_ && error_ == Error::AccessDenied; }

 private:
  Closing<HREGBATCH> batch_;
  Error error_ = Error::None;
};

struct Write {
  Text subkey, name;
  std::optional<StoredValue> value;  // none: it is deleted
};

// Leaves out what is stored already, unless forced. Writes all or nothing, if the rights of the key allow a batch.
Status write_values(HKEY key, std::vector<Write> writes, bool force);

}  // namespace clus::resutils
