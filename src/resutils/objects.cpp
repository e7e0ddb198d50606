#include "resutils/objects.hpp"

#include "resutils/find.hpp"

namespace clus::resutils {
namespace {

// Calls `control` until the output fits the buffer. One retry is not enough, because the output can grow between calls.
template <class Control>
Result<std::string> read_answer(const Control& control) {
  for (std::string answer(2048, '\0');;) {
    DWORD cb = 0;
    const Error error = error_of(control(answer.data(), static_cast<DWORD>(answer.size()), &cb));
    if (error != Error::None && error != Error::MoreData) return error;
    answer.resize(cb);
    if (error == Error::None) return answer;
  }
}

template <class Enumeration, class Item>
Result<std::vector<Text>> read_names(Enumeration handle, Item item) {
  const auto list = opened(handle);
  if (!list) return list.error();
  for (std::vector<Text> names;;) {
    auto name = read_name([&](LPWSTR buffer, DWORD* cch) {
      DWORD kind = 0;
      return item(handle, static_cast<DWORD>(names.size()), &kind, buffer, cch);
    });
    if (name.error() == Error::NoMoreItems) return names;
    if (!name) return name.error();
    names.push_back(*std::move(name));
  }
}

}  // namespace

Result<Closing<HCLUSTER>> open_local_cluster() { return opened(OpenClusterEx(nullptr, kAnyAccess, nullptr)); }

Result<Closing<HRESOURCE>> open_resource(HCLUSTER cluster, const Text& name_or_id, DWORD access) {
  return opened(OpenClusterResourceEx(cluster, name_or_id.c_str(), access, nullptr));
}

bool is_gone(Error error) {
  return error == Error::ResourceNotFound || error == Error::GroupNotFound || error == Error::NodeNotFound ||
         error == error_of(ERROR_RESOURCE_NOT_AVAILABLE) || error == error_of(ERROR_GROUP_NOT_AVAILABLE);
}

Result<std::string> ask(HCLUSTER cluster, DWORD code, std::string input) {
  return read_answer([&](void* out, DWORD size, DWORD* cb) {
    return ClusterControl(cluster, nullptr, code, input.data(), static_cast<DWORD>(input.size()), out, size, cb);
  });
}

Result<std::string> ask(HGROUP group, DWORD code) {
  return read_answer([&](void* out, DWORD size, DWORD* cb) {
    return ClusterGroupControl(group, nullptr, code, nullptr, 0, out, size, cb);
  });
}

Result<std::string> ask(HRESOURCE resource, DWORD code) {
  return read_answer([&](void* out, DWORD size, DWORD* cb) {
    return ClusterResourceControl(resource, nullptr, code, nullptr, 0, out, size, cb);
  });
}

Result<Text> name_of(HRESOURCE resource) { return ask_text(resource, CLUSCTL_RESOURCE_GET_NAME); }
Result<Text> name_of(HGROUP group) { return ask_text(group, CLUSCTL_GROUP_GET_NAME); }

Result<CLUSGROUP_TYPE> type_of(HGROUP group) {
  const auto list = ask(group, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES);
  if (!list) return list.error();
  const auto type = find_value(*list, CLUSREG_NAME_GRP_TYPE, {CLUSPROP_FORMAT_DWORD});
  if (!type) return type.error();
  return static_cast<CLUSGROUP_TYPE>(property_list::number_in(type->data));
}

Result<bool> has_type(HRESOURCE resource, TextView type) {
  const auto name = ask_text(resource, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE);
  if (!name) return name.error();
  return same_name(*name, type);
}

Result<bool> has_class(HRESOURCE resource, const CLUS_RESOURCE_CLASS_INFO& wanted) {
  const auto answer = ask(resource, CLUSCTL_RESOURCE_GET_CLASS_INFO);
  if (!answer) return answer.error();
  CLUS_RESOURCE_CLASS_INFO info{};
  info.li.QuadPart = property_list::number_in(*answer);
  return info.dw == wanted.dw && (info.SubClass & wanted.SubClass) == wanted.SubClass;
}

Result<std::vector<Text>> names_in(HCLUSTER cluster, DWORD kinds) {
  return read_names(ClusterOpenEnum(cluster, kinds), ClusterEnum);
}

Result<std::vector<Text>> names_in(HRESOURCE resource, DWORD kinds) {
  return read_names(ClusterResourceOpenEnum(resource, kinds), ClusterResourceEnum);
}

Result<std::vector<Text>> resources_of_type(HCLUSTER cluster, LPCWSTR type) {
  auto names = read_names(ClusterResourceTypeOpenEnum(cluster, type, CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES),
                          ClusterResourceTypeEnum);
  if (names.error() == Error::ResourceTypeNotFound) return std::vector<Text>();
  return names;
}

}  // namespace clus::resutils
