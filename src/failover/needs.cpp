#include "failover/needs.hpp"

#include <algorithm>
#include <utility>

namespace clus::failover {

bool has_what_it_needs(const Resource& resource, const std::vector<bool>& there) {
  return std::all_of(resource.needs.begin(), resource.needs.end(), [&](const auto& part) {
    return std::any_of(part.begin(), part.end(), [&](std::size_t each) { return there[each]; });
  });
}

std::set<std::size_t> with_needs(const Group& group, std::size_t resource) {
  std::set<std::size_t> found{resource};
  for (std::vector<std::size_t> open{resource}; !open.empty();) {
    const std::size_t at = open.back();
    open.pop_back();
    for (const auto& part : group.resources[at].needs)
      for (const std::size_t each : part)
        if (found.insert(each).second) open.push_back(each);
  }
  return found;
}

std::set<std::size_t> whole_tree(const Group& group, std::size_t resource) {
  std::vector<std::vector<std::size_t>> tied(group.resources.size());
  for (std::size_t i = 0; i < group.resources.size(); ++i)
    for (const auto& part : group.resources[i].needs)
      for (const std::size_t provider : part) {
        tied[i].push_back(provider);
        tied[provider].push_back(i);
      }
  std::set<std::size_t> found{resource};
  for (std::vector<std::size_t> open{resource}; !open.empty();) {
    const std::size_t at = open.back();
    open.pop_back();
    for (const std::size_t each : tied[at])
      if (found.insert(each).second) open.push_back(each);
  }
  return found;
}

std::vector<std::size_t> top_level(const Group& group) {
  std::vector<bool> needed(group.resources.size(), false);
  for (const Resource& each : group.resources)
    for (const auto& part : each.needs)
      for (const std::size_t provider : part) needed[provider] = true;
  std::vector<std::size_t> top;
  for (std::size_t i = 0; i < needed.size(); ++i)
    if (!needed[i]) top.push_back(i);
  return top;
}

std::vector<std::size_t> in_order_of_needs(const Group& group) {
  enum class Mark { Unknown, Open, Known };
  const std::vector<Resource>& resources = group.resources;
  std::vector<Mark> marks(resources.size(), Mark::Unknown);
  std::vector<std::size_t> order, stack;
  for (std::size_t first = 0; first < resources.size(); ++first) {
    stack.push_back(first);
    while (!stack.empty()) {
      const std::size_t i = stack.back();
      if (marks[i] == Mark::Unknown) {
        marks[i] = Mark::Open;
        for (const auto& part : resources[i].needs)
          for (const std::size_t provider : part)
            if (marks[provider] == Mark::Unknown) stack.push_back(provider);
        continue;
      }
      stack.pop_back();
      if (std::exchange(marks[i], Mark::Known) != Mark::Known) order.push_back(i);
    }
  }
  return order;
}

}  // namespace clus::failover
