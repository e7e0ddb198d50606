#include "client/handle.hpp"

#include <cstdlib>

#include "base/contains.hpp"

namespace clus::client {
namespace {

constexpr DWORD kGoneErrors[] = {ERROR_RESOURCE_NOT_FOUND,
                                 ERROR_GROUP_NOT_FOUND,
                                 ERROR_CLUSTER_NODE_NOT_FOUND,
                                 ERROR_CLUSTER_NETWORK_NOT_FOUND,
                                 ERROR_CLUSTER_NETINTERFACE_NOT_FOUND,
                                 ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND,
                                 ERROR_GROUPSET_NOT_FOUND,
                                 ERROR_RESOURCE_NOT_AVAILABLE,
                                 ERROR_GROUP_NOT_AVAILABLE,
                                 ERROR_GROUPSET_NOT_AVAILABLE,
                                 ERROR_NOT_FOUND};

constexpr DWORD kNoAnswerErrors[] = {ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED, ERROR_RESOURCE_NOT_ONLINE,
                                     ERROR_FILE_NOT_FOUND, ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED};

// Returns whether CLUSAPI_ACCOUNT names a simulated user account. Such a user may have only read access, so objects are
// then opened with the Open...Ex functions. The plain ones are the default, because tests inject faults into those.
bool has_account() {
#if defined(_WIN32)
  return GetEnvironmentVariableW(L"CLUSAPI_ACCOUNT", nullptr, 0) > 1;
#else
  const char* const account = std::getenv("CLUSAPI_ACCOUNT");
  return account != nullptr && *account != '\0';
#endif
}

void close_set(HGROUPSET set) { CLUS_NEWER_FUNCTION(CloseClusterGroupSet)(set); }

std::shared_ptr<void> open_handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, const WCHAR* name) {
  const auto open = [&](auto plain, auto extended, auto close) -> std::shared_ptr<void> {
    return owned(has_account() ? extended(parent, name, MAXIMUM_ALLOWED, nullptr) : plain(parent, name), close);
  };
  switch (kind) {
    case CLUS_OBJECT_CLUSTER:
      if (*name == 0) name = nullptr;
      return owned(has_account() ? OpenClusterEx(name, MAXIMUM_ALLOWED, nullptr) : OpenCluster(name), CloseCluster);
    case CLUS_OBJECT_NODE:
      return open(OpenClusterNode, OpenClusterNodeEx, CloseClusterNode);
    case CLUS_OBJECT_GROUP:
      return open(OpenClusterGroup, OpenClusterGroupEx, CloseClusterGroup);
    case CLUS_OBJECT_RESOURCE:
      return open(OpenClusterResource, OpenClusterResourceEx, CloseClusterResource);
    case CLUS_OBJECT_NETWORK:
      return open(OpenClusterNetwork, OpenClusterNetworkEx, CloseClusterNetwork);
    case CLUS_OBJECT_NETINTERFACE:
      return open(OpenClusterNetInterface, OpenClusterNetInterfaceEx, CloseClusterNetInterface);
    case CLUS_OBJECT_GROUPSET:
      return owned(CLUS_NEWER_FUNCTION(OpenClusterGroupSet)(parent, name), close_set);
    default:
      return nullptr;  // resource types and affinity rules have no handle, only a name
  }
}

}  // namespace

Handle::Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, const std::string& name)
    : parent_(parent), kind_(kind), name_(wide_name(name)), raw_(open_handle(parent, kind, name_.c_str())) {}

Handle::Handle(HCLUSTER parent, CLUSTER_CONTROL_OBJECT kind, std::shared_ptr<void> opened)
    : parent_(parent), kind_(kind), raw_(std::move(opened)) {}

Handle::Handle(HCLUSTER cluster) : Handle(nullptr, CLUS_OBJECT_CLUSTER, std::shared_ptr<void>(cluster, [](void*) {})) {}

std::optional<Handle> Handle::try_open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) const {
  try {
    if (!name.empty()) return open(kind, name);
  } catch (const Error& error) {
    if (!is_gone(error.code) && error.code != ERROR_INVALID_NAME) throw;
  }
  return std::nullopt;
}

DWORD Handle::control(DWORD function, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_returned) const {
  const bool is_whole = function >> CLUSCTL_OBJECT_SHIFT != 0;
  const DWORD code = is_whole ? function : static_cast<DWORD>(kind_) << CLUSCTL_OBJECT_SHIFT | function;
  const auto call = [&](auto send_code, auto... target) {
    return send_code(target..., nullptr, code, in, cb_in, out, cb_out, cb_returned);
  };
  switch (kind_) {
    case CLUS_OBJECT_CLUSTER:
      return call(ClusterControl, as<HCLUSTER>());
    case CLUS_OBJECT_NODE:
      return call(ClusterNodeControl, as<HNODE>());
    case CLUS_OBJECT_GROUP:
      return call(ClusterGroupControl, as<HGROUP>());
    case CLUS_OBJECT_RESOURCE:
      return call(ClusterResourceControl, as<HRESOURCE>());
    case CLUS_OBJECT_NETWORK:
      return call(ClusterNetworkControl, as<HNETWORK>());
    case CLUS_OBJECT_NETINTERFACE:
      return call(ClusterNetInterfaceControl, as<HNETINTERFACE>());
    case CLUS_OBJECT_GROUPSET:
      return call(CLUS_NEWER_FUNCTION(ClusterGroupSetControl), as<HGROUPSET>());
    case CLUS_OBJECT_AFFINITYRULE:
      return call(CLUS_NEWER_FUNCTION(ClusterAffinityRuleControl), parent_, name_.c_str());
    default:
      return call(ClusterResourceTypeControl, parent_, name_.c_str());
  }
}

DWORD Handle::send(DWORD function, std::string input) const {
  DWORD returned = 0;
  return control(function, input.empty() ? nullptr : input.data(), static_cast<DWORD>(input.size()), nullptr, 0,
                 &returned);
}

DWORD Handle::receive(DWORD function, std::string& answer, std::string input) const {
  // Grow the buffer until the output fits. One retry may not be enough, because the output can change between calls.
  for (answer.assign(4096, '\0');;) {
    DWORD returned = 0;
    const DWORD code = control(function, input.empty() ? nullptr : input.data(), static_cast<DWORD>(input.size()),
                               answer.data(), static_cast<DWORD>(answer.size()), &returned);
    const bool needs_more = code == ERROR_MORE_DATA && returned > answer.size();
    answer.resize(code == ERROR_SUCCESS || needs_more ? returned : 0);
    if (!needs_more) return code;
  }
}

void Handle::tell(DWORD function, std::string input) const {
  if (const DWORD code = send(function, std::move(input)); code != ERROR_RESOURCE_PROPERTIES_STORED) check(code);
}

std::string Handle::ask(DWORD function, std::string input) const {
  std::string answer;
  check(receive(function, answer, std::move(input)));
  answer.shrink_to_fit();
  return answer;
}

std::string Handle::ask_text(DWORD function) const { return decode_text(ask(function)); }

std::optional<std::string> Handle::try_ask(DWORD function, std::string input) const {
  std::string answer;
  const DWORD code = receive(function, answer, std::move(input));
  if (contains(kNoAnswerErrors, code)) return std::nullopt;
  check(code);
  return answer;
}

Texts Handle::list(DWORD what) const {
  if (kind_ == CLUS_OBJECT_CLUSTER) return take_names(ClusterOpenEnum(cluster(), what), ClusterEnum, ClusterCloseEnum);
  if (kind_ == CLUS_OBJECT_GROUP)
    return take_names(ClusterGroupOpenEnum(group(), what), ClusterGroupEnum, ClusterGroupCloseEnum);
  if (kind_ == CLUS_OBJECT_RESOURCE)
    return take_names(ClusterResourceOpenEnum(resource(), what), ClusterResourceEnum, ClusterResourceCloseEnum);
  if (kind_ == CLUS_OBJECT_NETWORK)
    return take_names(ClusterNetworkOpenEnum(as<HNETWORK>(), what), ClusterNetworkEnum, ClusterNetworkCloseEnum);
  return take_names(ClusterResourceTypeOpenEnum(parent_, name_.c_str(), what), ClusterResourceTypeEnum,
                    ClusterResourceTypeCloseEnum);
}

bool is_gone(DWORD code) { return contains(kGoneErrors, code); }

std::string name_of_cluster(HCLUSTER cluster) {
  return read_text([&](WCHAR* name, DWORD* cch) { return GetClusterInformation(cluster, name, cch, nullptr); });
}

std::pair<CLUSTER_GROUP_STATE, std::string> group_state(HGROUP group) {
  CLUSTER_GROUP_STATE state = ClusterGroupStateUnknown;
  std::string owner = read_text([&](WCHAR* name, DWORD* cch) -> DWORD {
    state = GetClusterGroupState(group, name, cch);
    return state == ClusterGroupStateUnknown ? GetLastError() : ERROR_SUCCESS;
  });
  return {state, std::move(owner)};
}

std::string group_of(HRESOURCE resource) {
  return read_text([&](WCHAR* name, DWORD* cch) -> DWORD {
    const auto state = GetClusterResourceState(resource, nullptr, nullptr, name, cch);
    return state == ClusterResourceStateUnknown ? GetLastError() : ERROR_SUCCESS;
  });
}

}  // namespace clus::client
