// Exports that read and change the dependencies between resources.
#include "api/edge/open_object.hpp"
#include "model/resources/dependencies.hpp"

using namespace clus;
using namespace clus::api;

namespace {

DWORD change_dependency(HRESOURCE hResource, HRESOURCE hDependsOn,
                        Status (*change)(model::Context, const std::string&, const std::string&, const std::string&)) {
  return guard([&]() -> Status {
    const auto pair = pair_of<ResourceObject, ResourceObject>(hResource, hDependsOn, true);
    if (!pair) return pair.error();
    const auto& [resource, other] = *pair;
    if (!other->writable)
      return Violation{Error::AccessDenied, "The provider's handle was opened for reading only.",
                       "Open it with GENERIC_ALL."}
          .refuse();
    return change(resource->cluster->model(), resource->cluster->id(), resource->id, other->id);
  });
}

DWORD set_expression(HRESOURCE hResource, LPCWSTR text) {
  return guard([&]() -> Status {
    const auto expression = text ? read_text(text, kExpressionLimit) : Result<std::string>(std::string());
    if (!expression) return expression.error();
    const auto resource = standing(changeable_object<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    return model::set_dependency_expression(cluster.model(), cluster.id(), (*resource)->id, *expression);
  });
}

}  // namespace

DWORD WINAPI AddClusterResourceDependency(HRESOURCE hResource, HRESOURCE hDependsOn) {
  return change_dependency(hResource, hDependsOn, model::add_dependency);
}

DWORD WINAPI AddClusterResourceDependencyEx(HRESOURCE hResource, HRESOURCE hDependsOn, LPCWSTR lpszReason) {
  log_reason("AddClusterResourceDependencyEx", hResource, lpszReason);
  return change_dependency(hResource, hDependsOn, model::add_dependency);
}

DWORD WINAPI RemoveClusterResourceDependency(HRESOURCE hResource, HRESOURCE hDependsOn) {
  return change_dependency(hResource, hDependsOn, model::remove_dependency);
}

DWORD WINAPI RemoveClusterResourceDependencyEx(HRESOURCE hResource, HRESOURCE hDependsOn, LPCWSTR lpszReason) {
  log_reason("RemoveClusterResourceDependencyEx", hResource, lpszReason);
  return change_dependency(hResource, hDependsOn, model::remove_dependency);
}

DWORD WINAPI SetClusterResourceDependencyExpression(HRESOURCE hResource, LPCWSTR lpszDependencyExpression) {
  return set_expression(hResource, lpszDependencyExpression);
}

DWORD WINAPI GetClusterResourceDependencyExpression(HRESOURCE hResource, LPWSTR lpszDependencyExpression,
                                                    LPDWORD lpcchDependencyExpression) {
  return guard([&]() -> Status {
    if (!lpcchDependencyExpression) return Error::InvalidParameter;
    const auto resource = standing(object_of<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    const auto text = model::dependency_expression(cluster.model(), cluster.id(), (*resource)->id);
    if (!text) return text.error();
    return copy_out_optional(*text, lpszDependencyExpression, lpcchDependencyExpression);
  });
}

BOOL WINAPI CanResourceBeDependent(HRESOURCE hResource, HRESOURCE hResourceDependent) {
  return guard_value<BOOL>(FALSE, [&]() -> Result<BOOL> {
    const auto pair = pair_of<ResourceObject, ResourceObject>(hResource, hResourceDependent, false);
    if (!pair) return pair.error();
    const auto& [resource, other] = *pair;
    const auto& cluster = *resource->cluster;
    const Status may = model::may_depend(cluster.model(), cluster.id(), resource->id, other->id);
    return may ? Result<BOOL>(TRUE) : may.error();
  });
}
