#pragma once
// Wrappers for the public cluster API that manage buffers and close handles.
#include <algorithm>
#include <vector>

#include "property_list/property_list.hpp"
#include "resutils/edge.hpp"

namespace clus::resutils {

struct Closer {
  void operator()(HCLUSTER handle) const { CloseCluster(handle); }
  void operator()(HNODE handle) const { CloseClusterNode(handle); }
  void operator()(HGROUP handle) const { CloseClusterGroup(handle); }
  void operator()(HRESOURCE handle) const { CloseClusterResource(handle); }
  void operator()(HKEY handle) const { ClusterRegCloseKey(handle); }
  void operator()(HREGBATCH handle) const { ClusterRegCloseBatch(handle, FALSE, nullptr); }
  void operator()(HCLUSENUM handle) const { ClusterCloseEnum(handle); }
  void operator()(HRESENUM handle) const { ClusterResourceCloseEnum(handle); }
  void operator()(HRESTYPEENUM handle) const { ClusterResourceTypeCloseEnum(handle); }
};
template <class Handle>
using Closing = std::unique_ptr<std::remove_pointer_t<Handle>, Closer>;

// Takes ownership of a handle that an API function has just returned. For a null handle, returns the last error.
template <class Object>
Result<Closing<Object*>> opened(Object* handle) {
  if (!handle) return last_error();
  return Closing<Object*>(handle);
}

// Requests as much access as the cluster handle allows.
inline constexpr DWORD kAnyAccess = MAXIMUM_ALLOWED;

Result<Closing<HCLUSTER>> open_local_cluster();
Result<Closing<HRESOURCE>> open_resource(HCLUSTER cluster, const Text& name_or_id, DWORD access = kAnyAccess);

// Returns whether `error` means that an enumerated object has since been deleted.
bool is_gone(Error error);

// Sends a control code, and returns the output data.
Result<std::string> ask(HCLUSTER cluster, DWORD code, std::string input = {});
Result<std::string> ask(HGROUP group, DWORD code);
Result<std::string> ask(HRESOURCE resource, DWORD code);

template <class Handle>
Result<Text> ask_text(Handle object, DWORD code) {
  const auto answer = ask(object, code);
  if (!answer) return answer.error();
  return text_of(*answer);
}

// Sends a control code that returns a value list, and returns the first value of `syntax` as a Structure. Fails with
// NotFound if no such value is large enough.
template <class Structure>
Result<Structure> ask_structure(HRESOURCE resource, DWORD code, DWORD syntax) {
  const auto answer = ask(resource, code);
  if (!answer) return answer.error();
  const auto values = property_list::read_value_list(*answer);
  if (!values) return Error::InvalidData;
  for (const auto& value : *values) {
    if (value.syntax != syntax || value.data.size() < sizeof(Structure)) continue;
    Structure found{};
    std::memcpy(&found, value.data.data(), sizeof found);
    return found;
  }
  return Error::NotFound;
}

Result<Text> name_of(HRESOURCE resource);
Result<Text> name_of(HGROUP group);
Result<CLUSGROUP_TYPE> type_of(HGROUP group);
Result<bool> has_type(HRESOURCE resource, TextView type);

// Returns whether the resource has the wanted class and all wanted subclass bits.
Result<bool> has_class(HRESOURCE resource, const CLUS_RESOURCE_CLASS_INFO& wanted);

// These functions return the names that ClusterEnum, ClusterResourceEnum or ClusterResourceTypeEnum lists. `kinds` has
// the CLUSTER_..._ENUM flags. An unregistered resource type gives an empty list.
Result<std::vector<Text>> names_in(HCLUSTER cluster, DWORD kinds);
Result<std::vector<Text>> names_in(HRESOURCE resource, DWORD kinds);
Result<std::vector<Text>> resources_of_type(HCLUSTER cluster, LPCWSTR type);

// Reads a name by calling `get(buffer, &cch)`, with a larger buffer after each ERROR_MORE_DATA.
template <class Get>
Result<Text> read_name(const Get& get) {
  for (Text name(64, 0);;) {
    auto cch = static_cast<DWORD>(name.size());
    const Error error = error_of(get(name.data(), &cch));
    if (error == Error::None) return Text(name.c_str());
    if (error != Error::MoreData) return error;
    name.resize(std::max<std::size_t>(cch + 1, 2 * name.size()));
  }
}

}  // namespace clus::resutils
