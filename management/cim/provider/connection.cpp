#include "cim/provider/connection.hpp"

#include <nlohmann/json.hpp>

#include "base/text.hpp"

namespace clus::cim {

bool is_local(std::string_view host) {
  if (host.ends_with('.')) host.remove_suffix(1);
  return host.empty() || host == "127.0.0.1" || host == "::1" || same_name(host, "localhost");
}

Connection::Connection(const Target& target)
    : host_(is_local(target.host) ? "" : target.host),
      opened_by_(is_local(target.cluster) ? host_ : target.cluster),
      reconnects_(target.reconnects) {}

std::optional<client::TestSession> Connection::allow_offline_name() const {
  std::optional<client::TestSession> session;
  if (reconnects_) session.emplace().request("connect directly");
  return session;
}

const Handle& Connection::cluster() try {
  if (cluster_) return *cluster_;
  const auto allowance = allow_offline_name();
  return cluster_.emplace(nullptr, CLUS_OBJECT_CLUSTER, opened_by_);
} catch (const Failure& failure) {
  const std::string computer = "computer" + (opened_by_.empty() ? "" : ' ' + excerpt(opened_by_));
  if (failure.win32() != EPT_S_NOT_REGISTERED || has_feature())
    throw failure.after("The cluster of the " + computer + " cannot be reached.");
  throw Failure(Code::InvalidNamespace,
                "Invalid namespace. The " + computer +
                    " is in no cluster and has no simulated clustering feature, so it has no " + kNamespace +
                    ". Create a cluster, or name another computer.",
                failure.win32());
}

std::optional<Handle> Connection::try_open(CLUSTER_CONTROL_OBJECT kind, const std::string& name) {
  return cluster().try_open(kind, name);
}

const RegistryKey& Connection::registry() {
  if (!registry_) registry_ = owned(GetClusterKey(raw(), KEY_READ), ClusterRegCloseKey);
  return registry_;
}

const std::string& Connection::cluster_name() {
  if (!cluster_name_.empty()) return cluster_name_;
  CLUSTERVERSIONINFO version{};
  version.dwVersionInfoSize = sizeof version;
  cluster_name_ = read_text([&](WCHAR* name, DWORD* cch) { return GetClusterInformation(raw(), name, cch, &version); });
  build_ = version.BuildNumber;
  return cluster_name_;
}

std::uint32_t Connection::build() {
  cluster_name();
  return build_;
}

// Returns the node name for WMI's __SERVER property. If opening a node or group fails, falls back to the host name or
// the first node, so that a fault injected for nodes or groups does not fail every query.
const std::string& Connection::server() try {
  if (!server_.empty()) return server_;
  if (const auto node = try_open(CLUS_OBJECT_NODE, std::string(first_label(host()))))
    return server_ = node->ask_text(CLCTL_GET_NAME);
  if (!host_.empty()) {
    const nlohmann::json status = test_request({}, "computer status", {{"name", host_}});
    const auto computer = status.at("name").get<std::string>();
    const bool is_node_address = status.at("kind") == "Computer" && try_open(CLUS_OBJECT_NODE, computer);
    if (is_node_address || status.at("kind") == "Role") return server_ = computer;
  }
  const auto core = try_open(CLUS_OBJECT_GROUP, "Cluster Group");
  return server_ = core ? group_state(*core).second : list(CLUSTER_ENUM_NODE).at(0).name;
} catch (const Failure&) {
  return server_ = host_.empty() ? list(CLUSTER_ENUM_NODE).at(0).name : host_;
}

DWORD Connection::node_state() const {
  const auto allowance = allow_offline_name();
  DWORD state = 0;
  check(GetNodeClusterState(opened_by_.empty() ? nullptr : wide_name(opened_by_).c_str(), &state));
  return state;
}

// Returns whether the computer has the clustering feature. GetNodeClusterState reports NotConfigured for any unknown
// name, so that state counts only for a simulated computer.
bool Connection::has_feature() const try {
  const DWORD state = node_state();
  return state == ClusterStateNotConfigured ? is_simulated_computer(opened_by_) : state != ClusterStateNotInstalled;
} catch (const Failure&) {
  return false;  // the caller then tries to open the cluster, which throws the real error
}

bool Connection::has_namespace() try {
  if (!has_feature()) cluster();
  return true;
} catch (const Failure& failure) {
  if (!is_unreachable(failure)) throw;
  return false;
}

std::vector<Connection::Listed> Connection::list(DWORD what) {
  const auto items = owned(ClusterOpenEnumEx(raw(), what, nullptr), ClusterCloseEnumEx);
  std::vector<Listed> found;
  read_items([&](DWORD index, void* item,
                 DWORD* cb) { return ClusterEnumEx(items.get(), index, static_cast<CLUSTER_ENUM_ITEM*>(item), cb); },
             [&](const void* raw_item) {
               const auto& item = *static_cast<const CLUSTER_ENUM_ITEM*>(raw_item);
               found.push_back({narrow(item.lpszId), narrow(item.lpszName)});
             });
  return found;
}

void Connection::set_service(const std::string& node, bool runs) {
  // Opening the node checks the caller's access rights, which the service request below does not do.
  owned(OpenClusterNode(raw(), wide(node).c_str()), CloseClusterNode);
  test_request({}, "computer service", {{"name", node}, {"running", runs}});
}

std::pair<DWORD, std::string> group_state(const Handle& group) { return client::group_state(group.group()); }

}  // namespace clus::cim
