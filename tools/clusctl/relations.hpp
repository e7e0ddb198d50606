#pragma once
// Which objects belong to which, by their names.
#include <string>
#include <vector>

#include "failure.hpp"
#include "objects.hpp"
#include "text.hpp"

namespace clusctl {

// The names in a list of the API, which is closed.
template <auto kRead, auto kClose, class List>
std::vector<std::string> take_names(List list) {
  if (!list) check(GetLastError());
  const std::unique_ptr<List, Closer<List, kClose>> closed_later(list);
  std::vector<std::string> names;
  std::string name;
  for (DWORD index = 0;; ++index) {
    const DWORD result = read_text(name, [&](WCHAR* buffer, DWORD* cch) {
      DWORD type = 0;
      return kRead(list, index, &type, buffer, cch);
    });
    if (result == ERROR_NO_MORE_ITEMS) return names;
    check(result);
    names.push_back(name);
  }
}

std::vector<std::string> groups_of(HNODE node);
std::vector<std::string> resources_of(HGROUP group);
std::vector<std::string> preferred_owners(HGROUP group);       // the best first
std::vector<std::string> possible_owners(HRESOURCE resource);  // all nodes unless it says otherwise
std::vector<std::string> dependents_of(HRESOURCE resource);

// What a resource needs, such as "[Web Disk] and ([IP 1] or [IP 2])"; empty: nothing.
std::string dependencies_of(HCLUSTER cluster, HRESOURCE resource);

}  // namespace clusctl
