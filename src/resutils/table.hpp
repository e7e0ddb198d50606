#pragma once
// Reads, validates and stores the properties of a property table, an array of RESUTIL_PROPERTY_ITEM. A property's
// "data" is its value's bytes as in a property list; empty data means no value.
#include <map>
#include <span>

#include "resutils/registry.hpp"

namespace clus::resutils {

using Item = RESUTIL_PROPERTY_ITEM;
using Properties = std::vector<property_list::ListedProperty>;

// Returns the rows of a property table, without the terminating row.
std::span<const Item> items_of(const Item* table);

inline bool has_flag(const Item& item, DWORD flag) { return (item.Flags & flag) != 0; }

std::string default_of(const Item& item);

// Returns whether a number is in an inclusive range. The range 0 to 0 allows every number.
template <class Number>
bool is_in_range(Number number, Number least, Number most) {
  return (least == 0 && most == 0) || (least <= number && number <= most);
}

// Returns a property's data from the registry, or empty data if nothing is stored. Fails with InvalidParameter if the
// stored value has the wrong type or is malformed.
Result<std::string> read_data(HKEY key, const Item& item);

// Returns the property with its stored value, or else its default.
Result<property_list::ListedProperty> read_property(HKEY key, const Item& item);

// Builds the property list entry for `item` with this data. A string property without data becomes an empty string.
Result<property_list::ListedProperty> listed(const Item& item, std::string data);

// Appends the registry write that stores `data`, or deletes the value if `data` is empty. Skips in-memory properties.
void add_write(std::vector<Write>& writes, const Item& item, const std::string& data);

// Appends the registry write for a property that is not in the table. Fails with InvalidData unless the property has
// one value that the registry can store.
Status add_write(std::vector<Write>& writes, const property_list::ListedProperty& property);

struct Setting {
  const Item* item = nullptr;
  std::string data;
};

class Table {
 public:
  explicit Table(const Item* table);

  const Item* find(const std::string& name) const;  // null if the table has no such property
  Properties unknown_of(Properties properties) const;

  // Validates a property list against the table, and returns the new data for the table's properties. Fails with
  // InvalidParameter for a read-only property, a wrong format or a disallowed unknown property, and with InvalidData
  // for a number out of range or surplus values.
  Result<std::vector<Setting>> settings_of(const Properties& properties, bool allow_unknown) const;

 private:
  std::map<std::string, const Item*> by_folded_name_;
};

}  // namespace clus::resutils
