#pragma once
// Property tables: what a row says of its property, and how its value stands in a list and in the registry.
// The *data* of a property is its bytes as a list has them. Empty data is no value.
#include <map>
#include <span>

#include "resutils/registry.hpp"

namespace clus::resutils {

using Item = RESUTIL_PROPERTY_ITEM;
using Properties = std::vector<property_list::ListedProperty>;

// Returns the rows before the one that ends a table.
std::span<const Item> items_of(const Item* table);

inline bool has_flag(const Item& item, DWORD flag) { return (item.Flags & flag) != 0; }

std::string default_of(const Item& item);

// Returns whether a number lies in a range. A range of 0 to 0 has every number.
template <class Number>
bool is_in_range(Number number, Number least, Number most) {
  return (least == 0 && most == 0) || (least <= number && number <= most);
}

// Returns the stored data, which may be none. InvalidParameter: what is stored has another type.
Result<std::string> read_data(HKEY key, const Item& item);

// Returns the property with its stored value, or else its default.
Result<property_list::ListedProperty> read_property(HKEY key, const Item& item);

// A text without data is listed as an empty one.
Result<property_list::ListedProperty> listed(const Item& item, std::string data);

// Adds the write that stores or deletes the data, unless the property is kept in memory only.
void add_write(std::vector<Write>& writes, const Item& item, const std::string& data);

// Adds the write of a property that no table has. InvalidData: it has not one value that a key can hold.
Status add_write(std::vector<Write>& writes, const property_list::ListedProperty& property);

struct Setting {
  const Item* item = nullptr;
  std::string data;
};

class Table {
 public:
  explicit Table(const Item* table);

  const Item* find(const std::string& name) const;  // null: the table lacks it
  Properties unknown_of(Properties properties) const;

  // Returns what a list sets of the table's properties.
  // InvalidParameter: one is read-only, has another format, or is unknown and not allowed. InvalidData: out of range.
  Result<std::vector<Setting>> settings_of(const Properties& properties, bool allow_unknown) const;

 private:
  std::map<std::string, const Item*> by_folded_name_;
};

}  // namespace clus::resutils
