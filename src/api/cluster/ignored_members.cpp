#include "api/cluster/ignored_members.hpp"

#include "api/edge/enumeration.hpp"
#include "setup/validate.hpp"

namespace clus::api {
namespace {

template <class Config>
void advise_of_credentials(const Warnings& warnings, const char* call, const Config& config) {
  if (config.pszUserName || config.pszPassword)
    warnings.advise(call, "pszUserName and pszPassword have no effect: the simulated domain checks no credentials.",
                    R"(To test missing rights, run "clusctl computer account --creation denied".)");
  if (config.pszDomain)
    warnings.advise(call, "pszDomain has no effect: it neither selects nor joins a domain.",
                    "Give the cluster a name such as C1.corp.example.");
}

template <class Config>
std::uint32_t resource_type_in(const Config& config) {
  return config.dwVersion >= CLUSAPI_VERSION_RS3 ? number_of(config.managementPointResType) : 0;
}

}  // namespace

void advise_of_ignored_members(const Warnings& warnings, const CREATE_CLUSTER_CONFIG& config, bool is_cnoless) {
  const char* const call = is_cnoless ? "CreateClusterCNOless" : "CreateCluster";
  if (config.dwVersion >= CLUSAPI_VERSION_GA) advise_of_credentials(warnings, call, config);
  if (is_cnoless && config.cIpEntries != 0)
    warnings.advise(call, "pIpEntries has no effect: the cluster gets no access point.", "Set cIpEntries to 0.");
  if (resource_type_in(config) == CLUSTER_MGMT_POINT_RESTYPE_AUTO) return;
  if (is_cnoless || config.fEmptyCluster || number_of(config.managementPointType) == CLUSTER_MGMT_POINT_TYPE_NONE)
    warnings.advise(call, "managementPointResType has no effect: the cluster gets no access point.", "Set it to 0.");
}

void advise_of_ignored_members(const Warnings& warnings, const CREATE_CLUSTER_NAME_ACCOUNT& config,
                               model::NameResource present) {
  constexpr char kCall[] = "CreateClusterNameAccount";
  advise_of_credentials(warnings, kCall, config);
  if (config.dwVersion >= CLUSAPI_VERSION_RS3 && config.bUpgradeVCOs)
    warnings.advise(kCall, "bUpgradeVCOs has no effect: simulated roles have no accounts.",
                    "Test that step on Windows.");
  const std::uint32_t wanted = resource_type_in(config);
  if (wanted != CLUSTER_MGMT_POINT_RESTYPE_AUTO && present != model::NameResource::None &&
      present != setup::choose_name_resource(wanted, config::Cloud::None))
    warnings.advise(kCall, "managementPointResType has no effect: the cluster keeps its name resource.",
                    "Set it to 0.");
}

}  // namespace clus::api
