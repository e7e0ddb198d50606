// The quorum resource of a cluster.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/cluster/witness.hpp"
#include "model/state/nodes/witness.hpp"

using namespace clus;
using namespace clus::api;

static_assert(model::quorum_type::kNodeMajority == CLUS_NODE_MAJORITY_QUORUM &&
              model::quorum_type::kHybrid == CLUS_HYBRID_QUORUM && model::quorum_type::kLegacy == CLUS_LEGACY_QUORUM);

namespace {

// Null and empty leave it as it is.
Result<std::optional<std::string>> read_device_path(LPCWSTR path) {
  if (!path) return std::optional<std::string>();
  auto text = read_text(path, kNameLimit);
  if (!text) return text.error();
  return text->empty() ? std::optional<std::string>() : std::optional(*std::move(text));
}

// Both lengths are stored, whichever buffer is too small; and no buffer changes unless both are large enough.
Status copy_both(const model::QuorumChoice& choice, LPWSTR name, LPDWORD name_count, LPWSTR path, LPDWORD path_count) {
  DWORD name_length = 0, path_length = 0;
  (void)copy_out(choice.resource, nullptr, &name_length);
  (void)copy_out(choice.path, nullptr, &path_length);
  const bool fits = *name_count > name_length && *path_count > path_length;
  (void)copy_out(choice.resource, fits ? name : nullptr, name_count);
  return copy_out(choice.path, fits ? path : nullptr, path_count);
}

}  // namespace

DWORD WINAPI GetClusterQuorumResource(HCLUSTER hCluster, LPWSTR lpszResourceName, LPDWORD lpcchResourceName,
                                      LPWSTR lpszDeviceName, LPDWORD lpcchDeviceName, LPDWORD lpdwMaxQuorumLogSize) {
  return guard([&]() -> Status {
    if (!lpszResourceName || !lpcchResourceName || !lpszDeviceName || !lpcchDeviceName || !lpdwMaxQuorumLogSize)
      return Error::InvalidParameter;
    const auto cluster = standing(cluster_of(hCluster));
    if (!cluster) return cluster.error();
    const auto choice = model::quorum_choice((*cluster)->model(), (*cluster)->id());
    if (!choice) return choice.error();
    *lpdwMaxQuorumLogSize = choice->type;
    return copy_both(*choice, lpszResourceName, lpcchResourceName, lpszDeviceName, lpcchDeviceName);
  });
}

DWORD WINAPI SetClusterQuorumResource(HRESOURCE hResource, LPCWSTR lpszDeviceName, DWORD dwMaxQuoLogSize) {
  return guard([&]() -> Status {
    const auto path = read_device_path(dwMaxQuoLogSize == CLUS_NODE_MAJORITY_QUORUM ? nullptr : lpszDeviceName);
    if (!path) return path.error();
    const auto resource = standing(changeable_object<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    return model::choose_quorum(cluster.model(), cluster.id(), (*resource)->id, *path, dwMaxQuoLogSize);
  });
}

DWORD WINAPI SetClusterQuorumResourceEx(HRESOURCE hResource, LPCWSTR lpszDeviceName, DWORD dwMaxQuoLogSize,
                                        LPCWSTR lpszReason) {
  log_reason("SetClusterQuorumResourceEx", hResource, lpszReason);
  return SetClusterQuorumResource(hResource, lpszDeviceName, dwMaxQuoLogSize);
}
