// Exports that create, remove and repair the computer account of the cluster name (the CNO).
#include <chrono>
#include <string>
#include <utility>

#include "api/cluster/ignored_members.hpp"
#include "api/cluster/progress.hpp"
#include "api/edge/enumeration.hpp"
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "api/groups/move_options.hpp"
#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "base/sleep.hpp"
#include "model/catalog/names.hpp"
#include "model/cluster/access_point.hpp"
#include "model/cluster/name_resource.hpp"
#include "model/groups/groups.hpp"
#include "model/resources/resources.hpp"
#include "model/state/refusals.hpp"
#include "setup/validate.hpp"

using namespace clus;
using namespace clus::api;

namespace {

struct AccountRequest {
  std::string name, domain;
  model::ManagementPoint kind = model::ManagementPoint::Cno;  // the default, if the caller passes type NONE (zero)
  std::uint32_t resource = CLUSTER_MGMT_POINT_RESTYPE_AUTO;
};

Result<AccountRequest> read_account(const CREATE_CLUSTER_NAME_ACCOUNT* config) {
  if (!config || config->dwVersion <= CLUSAPI_VERSION_WINDOWSBLUE || config->dwFlags != 0)
    return Error::InvalidParameter;
  AccountRequest request;
  const std::uint32_t kind = number_of(config->managementPointType);
  if (config->dwVersion >= CLUSAPI_VERSION_RS3) request.resource = number_of(config->managementPointResType);
  if (kind > CLUSTER_MGMT_POINT_TYPE_CNO_ONLY || request.resource > CLUSTER_MGMT_POINT_RESTYPE_DNN)
    return Error::InvalidParameter;
  if (kind != CLUSTER_MGMT_POINT_TYPE_NONE) request.kind = static_cast<model::ManagementPoint>(kind);
  const auto name = read_text(config->lpszClusterName, kNameLimit);
  if (!name) return name.error();
  std::string why;
  auto checked = model::read_cluster_name(*name, why);
  if (!checked) return cause::tell(checked.error(), "CREATE_CLUSTER_NAME_ACCOUNT.lpszClusterName: " + why);
  request.name = std::move(checked->label);
  request.domain = std::move(checked->domain);
  return request;
}

// Reports the four phases of CreateClusterNameAccount to the progress callback.
class AccountPhases {
 public:
  AccountPhases(const setup::Progress& progress, Millis pace_ms) : progress_(progress), pace_ms_(pace_ms) {}

  void start(Phase phase, std::string object) {
    phase_ = phase;
    object_ = std::move(object);
    percent_ += kPercentOfPhase;
    report(Mark::Start, Severity::Informational, object_, Error::None);
    if (pace_ms_ > 0) sleep_us(std::int64_t{1'000} * pace_ms_ * kPercentOfPhase / 100);
  }

  // Reports the end of the current phase, as a warning if `status` is an error.
  void end(Error status = Error::None) const {
    report(Mark::End, status == Error::None ? Severity::Informational : Severity::Warning, object_, status);
  }

  Error fail(Error status) const {
    report(Mark::Report, Severity::Warning, setup::describe_phase(phase_, status), status);
    report(Mark::End, Severity::Fatal, object_, status);
    return status;
  }

 private:
  static constexpr std::uint32_t kPercentOfPhase = 25;

  void report(Mark mark, Severity severity, const std::string& text, Error status) const {
    if (mark == Mark::End && status != Error::None)
      log::warning("CreateClusterNameAccount: phase " + setup::phase_in_words(phase_) + " of " + text + ": " +
                   error_in_words(status) + ". " + std::string(cause::kept_for(status)));
    if (progress_) progress_({phase_, mark, severity, percent_, text, status});
  }

  const setup::Progress& progress_;
  Millis pace_ms_;
  Phase phase_ = Phase::Initialize;
  std::string object_;
  std::uint32_t percent_ = 0;
};

Status bring_name_online(const std::shared_ptr<ClusterObject>& cluster, const model::AccessPointStart& start) {
  if (start.group_id.empty()) return {};
  const model::Context context = cluster->model();
  const Status begun = start.resource_id.empty()
                           ? model::online_group(context, cluster->id(), start.group_id, {})
                           : model::online_resource(context, cluster->id(), start.resource_id, {});
  if (begun.error() != Error::IoPending) return begun;
  return wait_until_settled(GroupObject(cluster, start.group_id, model::kCoreGroup, true));
}

Status create_account(HCLUSTER hCluster, const CREATE_CLUSTER_NAME_ACCOUNT* config, const setup::Progress& progress) {
  const auto request = read_account(config);
  if (!request) return request.error();
  const auto cluster = standing(changeable_cluster(hCluster));
  if (!cluster) return cluster.error();
  engine::Engine& engine = *(*cluster)->engine;
  const auto present = model::name_resource((*cluster)->model(), (*cluster)->id());
  if (!present) return present.error();
  advise_of_ignored_members(engine.config().warnings(), *config, *present);
  const model::AccessPoint wanted{request->name, request->kind,
                                  setup::choose_name_resource(request->resource, engine.config().cloud),
                                  request->domain};
  engine.recover();  // clean up after a crashed CreateCluster, which may still hold the name or its account
  AccountPhases phases(progress, engine.config().scenario.pace_ms);
  phases.start(Phase::QueryClusterNameAccount, request->name);
  const auto account = model::has_account(request->kind)
                           ? model::search_account((*cluster)->model(), (*cluster)->id(), wanted)
                           : model::AccountSearch{};
  if (!account) return phases.fail(account.error());
  phases.end();
  const bool creates = model::has_account(request->kind) && !account->is_found;
  phases.start(creates ? Phase::CreateClusterAccount : Phase::ValidateClusterNameAccount, request->name);
  if (account->refusal != Error::None) return phases.fail(cause::keep(account->refusal, account->why));
  phases.end();
  phases.start(Phase::ConfigureClusterAccount, request->name);
  const auto made = model::give_access_point((*cluster)->model(), (*cluster)->id(), wanted);
  if (!made) return phases.fail(made.error());
  phases.end();
  phases.start(Phase::ClusterGroupOnline, model::kCoreGroup);
  phases.end(bring_name_online(*cluster, *made).error());
  return {};
}

Status remove_account(HCLUSTER hCluster, bool deletes) {
  const auto cluster = standing(changeable_cluster(hCluster));
  return cluster ? model::remove_name_account((*cluster)->model(), (*cluster)->id(), deletes) : cluster.error();
}

// Validates a repair request, then fails: a repair resets the password, and simulated accounts have none.
Status repair_account(HCLUSTER hCluster, const REPAIR_CLUSTER_NAME_ACCOUNT_CONFIG* config) {
  if (!config) return Error::InvalidParameter;
  const auto cluster = standing(changeable_cluster(hCluster));
  if (!cluster) return cluster.error();
  const auto resource = model::name_resource((*cluster)->model(), (*cluster)->id());
  if (!resource) return resource.error();
  if (*resource == model::NameResource::None) return model::refusal::kNoAccessPoint;
  return cause::keep(Error::NoSuchDomain, "No domain is available for a repair: simulated accounts have no password.");
}

}  // namespace

DWORD WINAPI CreateClusterNameAccount(HCLUSTER hCluster, PCREATE_CLUSTER_NAME_ACCOUNT pConfig,
                                      PCLUSTER_SETUP_PROGRESS_CALLBACK pfnProgressCallback, PVOID pvCallbackArg) {
  return guard([&] { return create_account(hCluster, pConfig, progress_to(pfnProgressCallback, pvCallbackArg)); });
}

DWORD WINAPI RemoveClusterNameAccount(HCLUSTER hCluster, BOOL bDeleteComputerObjects) {
  return guard([&] { return remove_account(hCluster, bDeleteComputerObjects != FALSE); });
}

DWORD WINAPI RepairClusterNameAccount(HCLUSTER hCluster, PREPAIR_CLUSTER_NAME_ACCOUNT_CONFIG pConfig,
                                      PCLUSTER_SETUP_PROGRESS_CALLBACK, PVOID) {
  return guard([&] { return repair_account(hCluster, pConfig); });
}
