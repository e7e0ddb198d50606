#pragma once
// Appends resource ids to the list Contains in a group's registry key, which the caller reads and writes. The list can
// have thousands of ids, so the existing entries are not decoded.
#include <string>
#include <vector>

#include "model/catalog/record.hpp"

namespace clus::model {

inline void add_members(Record& group, const std::vector<std::string>& ids) {
  constexpr std::size_t kTerminator = sizeof(char16_t);
  for (Value& each : group.values) {
    if (!same_name(each.name, "Contains") || each.type != ValueType::TextList || each.data.size() <= kTerminator)
      continue;
    Record added;
    added.set_list(each.name, ids);
    each.data.replace(each.data.size() - kTerminator, kTerminator, added.values.front().data);
    return;
  }
  group.set_list("Contains", ids);
}

}  // namespace clus::model
