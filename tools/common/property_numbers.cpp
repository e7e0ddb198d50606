#include "property_numbers.h"

#include <new>
#include <string>

#include "property_list/property_list.hpp"

namespace {

namespace list = clus::property_list;

// Reads the DWORD property `name` from the property list that the control call `ask` returns. Retries in a loop,
// because the list may grow between two calls.
template <class Ask>
DWORD read_number(const char* name, DWORD* number, Ask ask) try {
  std::string bytes;
  DWORD cb = 4096, result = ERROR_MORE_DATA;
  while (result == ERROR_MORE_DATA) {
    bytes.resize(cb);
    result = ask(bytes.data(), cb, &cb);
  }
  if (result != ERROR_SUCCESS) return result;
  bytes.resize(cb);
  const auto properties = list::read_any_property_list(bytes);
  if (!properties) return ERROR_INVALID_DATA;
  for (const auto& each : *properties) {
    if (each.name != name || each.values.empty() || each.values[0].format() != list::format::kNumber) continue;
    *number = static_cast<DWORD>(list::number_in(each.values[0].data));
    return ERROR_SUCCESS;
  }
  return ERROR_NOT_FOUND;
} catch (const std::bad_alloc&) {
  return ERROR_NOT_ENOUGH_MEMORY;
}

}  // namespace

DWORD read_node_number(HNODE node, const char* property, DWORD* number) {
  return read_number(property, number, [&](auto... out) {
    return ClusterNodeControl(node, nullptr, CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES, nullptr, 0, out...);
  });
}

DWORD read_cluster_number(HCLUSTER cluster, const char* property, DWORD* number) {
  return read_number(property, number, [&](auto... out) {
    return ClusterControl(cluster, nullptr, CLUSCTL_CLUSTER_GET_RO_COMMON_PROPERTIES, nullptr, 0, out...);
  });
}
