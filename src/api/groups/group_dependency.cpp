// What groups and group sets depend on.
#include "model/groups/group_dependencies.hpp"

#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"

using namespace clus;
using namespace clus::api;

namespace {

model::GroupOrSet named(const GroupObject& group) { return {false, group.id}; }
model::GroupOrSet named(const GroupSetObject& set) { return {true, set.id}; }

using Change = Status (*)(model::Context, const std::string&, const model::GroupOrSet&, const model::GroupOrSet&);

// A circle is no valid parameter where groups are concerned, though it has a code of its own among resources.
Status as_told(Status changed) {
  return changed.error() == Error::CircularDependency ? Status(Error::InvalidParameter) : changed;
}

// A dependency is part of both: neither may have been opened for reading.
template <class Dependent, class Provider>
DWORD change(const void* dependent, const void* provider, Change how) {
  return guard([&]() -> Status {
    const auto pair = pair_of<Dependent, Provider>(dependent, provider, true);
    if (!pair) return pair.error();
    const auto& [one, other] = *pair;
    if (!other->writable) return refuse_to_change();
    return as_told(how(one->cluster->model(), one->cluster->id(), named(*one), named(*other)));
  });
}

template <class Dependent>
DWORD set_expression(const void* handle, LPCWSTR text) {
  return guard([&]() -> Status {
    const auto expression = text ? read_text(text, kExpressionLimit) : Result<std::string>(std::string());
    if (!expression) return expression.error();
    const auto dependent = standing(changeable_object<Dependent>(handle));
    if (!dependent) return dependent.error();
    const auto& cluster = *(*dependent)->cluster;
    return as_told(model::set_group_dependency_expression(cluster.model(), cluster.id(), named(**dependent),
                                                          *expression));
  });
}

// Of this computer by any of its names, the local cluster's name.
std::string cluster_called(engine::Engine& engine, const std::string& name) {
  const auto id = engine.is_own_name(name) ? engine.find(name) : Error::RpcServerUnavailable;
  const auto view = id ? engine.look(*engine.views(*id)) : id.error();
  return view ? (*view)->name : name;
}

DWORD change_cross_cluster(HGROUPSET hGroupSet, LPCWSTR cluster_name, LPCWSTR set_name,
                           Status (*how)(model::Context, const std::string&, const std::string&, const std::string&,
                                         const std::string&)) {
  return guard([&]() -> Status {
    const auto other_cluster = read_text(cluster_name, kNameLimit), other_set = read_text(set_name, kNameLimit);
    if (!other_cluster) return other_cluster.error();
    if (!other_set) return other_set.error();
    const auto set = standing(changeable_object<GroupSetObject>(hGroupSet));
    if (!set) return set.error();
    const auto& cluster = *(*set)->cluster;
    return how(cluster.model(), cluster.id(), (*set)->id, cluster_called(*cluster.engine, *other_cluster), *other_set);
  });
}

}  // namespace

// ---- of groups on groups ------------------------------------------------------------------------------------------

DWORD WINAPI AddClusterGroupDependency(HGROUP hDependentGroup, HGROUP hProviderGroup) {
  return change<GroupObject, GroupObject>(hDependentGroup, hProviderGroup, model::add_group_dependency);
}

DWORD WINAPI AddClusterGroupDependencyEx(HGROUP hDependentGroup, HGROUP hProviderGroup, LPCWSTR lpszReason) {
  log_reason("AddClusterGroupDependencyEx", hDependentGroup, lpszReason);
  return change<GroupObject, GroupObject>(hDependentGroup, hProviderGroup, model::add_group_dependency);
}

DWORD WINAPI RemoveClusterGroupDependency(HGROUP hGroup, HGROUP hDependsOn) {
  return change<GroupObject, GroupObject>(hGroup, hDependsOn, model::remove_group_dependency);
}

DWORD WINAPI RemoveClusterGroupDependencyEx(HGROUP hGroup, HGROUP hDependsOn, LPCWSTR lpszReason) {
  log_reason("RemoveClusterGroupDependencyEx", hGroup, lpszReason);
  return change<GroupObject, GroupObject>(hGroup, hDependsOn, model::remove_group_dependency);
}

DWORD WINAPI SetGroupDependencyExpression(HGROUP hGroup, LPCWSTR lpszDependencyExpression) {
  return set_expression<GroupObject>(hGroup, lpszDependencyExpression);
}

DWORD WINAPI SetGroupDependencyExpressionEx(HGROUP hGroup, LPCWSTR lpszDependencyExpression, LPCWSTR lpszReason) {
  log_reason("SetGroupDependencyExpressionEx", hGroup, lpszReason);
  return set_expression<GroupObject>(hGroup, lpszDependencyExpression);
}

// ---- of groups on sets --------------------------------------------------------------------------------------------

DWORD WINAPI AddClusterGroupToGroupSetDependency(HGROUP hDependentGroup, HGROUPSET hProviderGroupSet) {
  return change<GroupObject, GroupSetObject>(hDependentGroup, hProviderGroupSet, model::add_group_dependency);
}

DWORD WINAPI AddClusterGroupToGroupSetDependencyEx(HGROUP hDependentGroup, HGROUPSET hProviderGroupSet,
                                                   LPCWSTR lpszReason) {
  log_reason("AddClusterGroupToGroupSetDependencyEx", hDependentGroup, lpszReason);
  return change<GroupObject, GroupSetObject>(hDependentGroup, hProviderGroupSet, model::add_group_dependency);
}

DWORD WINAPI RemoveClusterGroupToGroupSetDependency(HGROUP hGroup, HGROUPSET hDependsOn) {
  return change<GroupObject, GroupSetObject>(hGroup, hDependsOn, model::remove_group_dependency);
}

DWORD WINAPI RemoveClusterGroupToGroupSetDependencyEx(HGROUP hGroup, HGROUPSET hDependsOn, LPCWSTR lpszReason) {
  log_reason("RemoveClusterGroupToGroupSetDependencyEx", hGroup, lpszReason);
  return change<GroupObject, GroupSetObject>(hGroup, hDependsOn, model::remove_group_dependency);
}

// ---- of sets on sets ----------------------------------------------------------------------------------------------

DWORD WINAPI AddClusterGroupSetDependency(HGROUPSET hDependentGroupSet, HGROUPSET hProviderGroupSet) {
  return change<GroupSetObject, GroupSetObject>(hDependentGroupSet, hProviderGroupSet, model::add_group_dependency);
}

DWORD WINAPI AddClusterGroupSetDependencyEx(HGROUPSET hDependentGroupSet, HGROUPSET hProviderGroupSet,
                                            LPCWSTR lpszReason) {
  log_reason("AddClusterGroupSetDependencyEx", hDependentGroupSet, lpszReason);
  return change<GroupSetObject, GroupSetObject>(hDependentGroupSet, hProviderGroupSet, model::add_group_dependency);
}

DWORD WINAPI RemoveClusterGroupSetDependency(HGROUPSET hGroupSet, HGROUPSET hDependsOn) {
  return change<GroupSetObject, GroupSetObject>(hGroupSet, hDependsOn, model::remove_group_dependency);
}

DWORD WINAPI RemoveClusterGroupSetDependencyEx(HGROUPSET hGroupSet, HGROUPSET hDependsOn, LPCWSTR lpszReason) {
  log_reason("RemoveClusterGroupSetDependencyEx", hGroupSet, lpszReason);
  return change<GroupSetObject, GroupSetObject>(hGroupSet, hDependsOn, model::remove_group_dependency);
}

DWORD WINAPI SetClusterGroupSetDependencyExpression(HGROUPSET hGroupSet, LPCWSTR lpszDependencyExprssion) {
  return set_expression<GroupSetObject>(hGroupSet, lpszDependencyExprssion);
}

DWORD WINAPI SetClusterGroupSetDependencyExpressionEx(HGROUPSET hGroupSet, LPCWSTR lpszDependencyExprssion,
                                                      LPCWSTR lpszReason) {
  log_reason("SetClusterGroupSetDependencyExpressionEx", hGroupSet, lpszReason);
  return set_expression<GroupSetObject>(hGroupSet, lpszDependencyExprssion);
}

// ---- of sets on those of other clusters ---------------------------------------------------------------------------

DWORD WINAPI AddCrossClusterGroupSetDependency(HGROUPSET hDependentGroupSet, LPCWSTR lpRemoteClusterName,
                                               LPCWSTR lpRemoteGroupSetName) {
  return change_cross_cluster(hDependentGroupSet, lpRemoteClusterName, lpRemoteGroupSetName,
                              model::add_cross_cluster_dependency);
}

DWORD WINAPI RemoveCrossClusterGroupSetDependency(HGROUPSET hDependentGroupSet, LPCWSTR lpRemoteClusterName,
                                                  LPCWSTR lpRemoteGroupSetName) {
  return change_cross_cluster(hDependentGroupSet, lpRemoteClusterName, lpRemoteGroupSetName,
                              model::remove_cross_cluster_dependency);
}
