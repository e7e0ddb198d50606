#pragma once
// Performs steps whose valid order is not known, such as the changes of global group sets: the cluster refuses each
// step that would make groups wait for each other until another step has been made.

#include <vector>

#include "clusapi.h"

namespace clus::client {

// Calls `step` for each item, and repeats it later if it returns `too_early`. Returns the first other error, or
// `too_early` if no remaining step can be made, or else ERROR_SUCCESS.
template <class Item, class Step>
DWORD in_any_order(std::vector<Item> items, DWORD too_early, const Step& step) {
  while (!items.empty()) {
    std::vector<Item> postponed;
    for (const Item& each : items) {
      const DWORD result = step(each);
      if (result == too_early)
        postponed.push_back(each);
      else if (result != ERROR_SUCCESS)
        return result;
    }
    if (postponed.size() == items.size()) return too_early;
    items.swap(postponed);
  }
  return ERROR_SUCCESS;
}

}  // namespace clus::client
