#pragma once
// Property lists as values of CIM.
//
// A Properties object owns the bytes of both lists and keeps views into them, so it cannot be copied. It belongs to one
// Subject. The values that it returns are copies.
#include "cim/provider/calls.hpp"
#include "property_list/list_view.hpp"

namespace clus::cim {

std::vector<property_list::ListedValue> decode_values(std::string_view list);

// The common or the private properties of an object. A value is decoded when it is asked for.
class Properties {
 public:
  Properties(std::string writable, std::string read_only);
  Properties(const Properties&) = delete;

  Value get(std::string_view name) const;  // null for an unknown one
  Instance as_object(const std::string& class_name) const;

 private:
  const std::string writable_, read_only_;
  std::vector<property_list::PropertyView> all_;
  std::size_t writable_count_ = 0;
};

// Both set all values or none, in the formats that the properties have. Null restores the default.
void set_common(const Handle& handle, const NamedValues& values);
void set_private(const Handle& handle, const NamedValues& values);

}  // namespace clus::cim
