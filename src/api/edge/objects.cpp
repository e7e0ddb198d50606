#include "api/edge/objects.hpp"

#include "base/cause.hpp"

namespace clus::api {

Result<std::shared_ptr<ClusterObject>> cluster_of(HCLUSTER handle) {
  auto cluster = process().handles.find<ClusterObject>(handle);
  if (!cluster) return Error::InvalidHandle;
  return cluster;
}

Error refuse_to_change() noexcept {
  return cause::keep(Error::AccessDenied, "The handle was opened for reading only. Open it with GENERIC_ALL to change something.");
}

Result<std::shared_ptr<ClusterObject>> changeable_cluster(HCLUSTER handle) {
  auto cluster = cluster_of(handle);
  if (cluster && !(*cluster)->writable) return refuse_to_change();
  return cluster;
}

Result<Access> read_access(DWORD desired) {
  constexpr DWORD kAll = static_cast<DWORD>(GENERIC_ALL) | MAXIMUM_ALLOWED;
  if (desired == 0 || (desired & ~(kAll | GENERIC_READ)) != 0) return Error::InvalidParameter;
  return (desired & kAll) != 0 ? Access{GENERIC_ALL, true} : Access{GENERIC_READ, false};
}

std::string name_in_cluster(const ClusterObject& cluster, const std::string& computer) {
  const auto view = computer.empty() ? Error::NodeNotFound : cluster.look();
  const model::NodeView* const node = view ? cluster.engine->find_node(**view, computer) : nullptr;
  return node ? node->name : computer;
}

}  // namespace clus::api
