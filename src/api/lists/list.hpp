#pragma once
// What all lists have in common: that they are what there was when they were opened, how many items they have, one by its
// number, and the end.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"

namespace clus::api {

// A new list of what `lister`, a function of the model, finds in a cluster that is there.
template <class List, class Lister>
Result<void*> open_list(const ClusterObject& cluster, const Lister& lister) {
  if (const auto view = cluster.look(); !view) return view.error();
  auto listed = lister(cluster.model(), cluster.id());
  if (!listed) return listed.error();
  return open_handle<List>(std::move(*listed));
}

// For lists that ignore the bits which they do not know.
inline constexpr DWORD kAnyBits = ~DWORD{0};

// The same, of the types that are asked for. InvalidParameter: of none, or of one that is not known.
template <class List, class Lister>
Result<void*> open_list(const ClusterObject& cluster, DWORD types, DWORD known, const Lister& lister) {
  if (types == 0 || (types & ~known) != 0) return Error::InvalidParameter;
  return open_list<List>(cluster, [&](model::Context context, const std::string& id) { return lister(context, id, types); });
}

template <class List>
DWORD count(const void* handle) {
  return guard_value<DWORD>(0, [&]() -> Result<DWORD> {
    const auto list = process().handles.find<List>(handle);
    if (!list) return Error::InvalidHandle;
    return static_cast<DWORD>(list->items.size());
  });
}

template <class List>
DWORD close(const void* handle) {
  return guard([&]() -> Status { return process().handles.remove<List>(handle) ? Error::None : Error::InvalidHandle; });
}

template <class List>
DWORD item(const void* handle, DWORD index, LPDWORD type, LPWSTR name, LPDWORD count) {
  return guard([&]() -> Status {
    if (!type || !count) return Error::InvalidParameter;
    const auto list = process().handles.find<List>(handle);
    if (!list) return Error::InvalidHandle;
    if (index >= list->items.size()) return Error::NoMoreItems;
    *type = list->items[index].type;
    return copy_out(list->items[index].name, name, count);
  });
}

}  // namespace clus::api
