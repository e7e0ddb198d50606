#pragma once
// Converts between the cluster API's property lists and CIM values.
//
// A Properties object keeps views into its own copies of the lists, so it cannot be copied. The values that it returns
// are independent copies.
#include "cim/provider/calls.hpp"
#include "property_list/list_view.hpp"

namespace clus::cim {

std::vector<property_list::ListedValue> decode_values(std::string_view list);

// The common or the private properties of a cluster object. Values are decoded on demand.
class Properties {
 public:
  Properties(std::string writable, std::string read_only);
  Properties(const Properties&) = delete;

  Value get(std::string_view name) const;  // returns a null value if there is no such property
  Instance as_object(const std::string& class_name) const;

 private:
  const std::string writable_, read_only_;
  std::vector<property_list::PropertyView> all_;
  std::size_t writable_count_ = 0;
};

// These set a cluster object's common or private properties with a single control code. Each value is converted to the
// property's existing format. Null removes the stored value, so that any default applies.
void set_common(const Handle& handle, const NamedValues& values);
void set_private(const Handle& handle, const NamedValues& values);

}  // namespace clus::cim
