#include "api/control/dlls.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/limit.hpp"
#include "engine/dlls.hpp"
#include "model/resources/deletions.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/dll_rows.hpp"

namespace clus::api {
namespace {

// Returns whether a control code is kept from resource DLLs, because the cluster owns the data or the code is internal.
bool stays_in_cluster(DWORD code) {
  switch (function_of(code)) {
    case CLCTL_GET_NAME:
    case CLCTL_GET_ID:
    case CLCTL_GET_FLAGS:
    case CLCTL_GET_RESOURCE_TYPE:
    case CLCTL_ENUM_COMMON_PROPERTIES:
    case CLCTL_GET_COMMON_PROPERTIES:
    case CLCTL_GET_RO_COMMON_PROPERTIES:
    case CLCTL_SET_COMMON_PROPERTIES:
    case CLCTL_VALIDATE_COMMON_PROPERTIES:
    case CLCTL_GET_COMMON_PROPERTY_FMTS:
    case CLCTL_GET_COMMON_RESOURCE_PROPERTY_FMTS:
    case CLCTL_ADD_REGISTRY_CHECKPOINT:
    case CLCTL_ADD_REGISTRY_CHECKPOINT_32BIT:
    case CLCTL_ADD_REGISTRY_CHECKPOINT_64BIT:
    case CLCTL_DELETE_REGISTRY_CHECKPOINT:
    case CLCTL_GET_REGISTRY_CHECKPOINTS:
    case CLCTL_ADD_CRYPTO_CHECKPOINT:
    case CLCTL_DELETE_CRYPTO_CHECKPOINT:
    case CLCTL_GET_CRYPTO_CHECKPOINTS:
    case CLCTL_GET_FAILURE_INFO:
    case CLCTL_GET_STATE_CHANGE_TIME:
    case CLCTL_GET_NODES_IN_FD:
    case CLCTL_RESOURCE_UPGRADE_DLL:
      return true;
    default:
      return (code & CLCTL_INTERNAL_MASK) != 0;
  }
}

// Returns whether the cluster answers this read-only code from stored data when the resource DLL is unreachable.
bool can_do_without_dll(DWORD code) {
  switch (function_of(code)) {
    case CLCTL_GET_CHARACTERISTICS:
    case CLCTL_GET_CLASS_INFO:
    case CLCTL_GET_REQUIRED_DEPENDENCIES:
    case CLCTL_ENUM_PRIVATE_PROPERTIES:
    case CLCTL_GET_PRIVATE_PROPERTIES:
    case CLCTL_GET_RO_PRIVATE_PROPERTIES:
    case CLCTL_GET_PRIVATE_PROPERTY_FMTS:
    case CLCTL_GET_PRIVATE_RESOURCE_PROPERTY_FMTS:
      return true;
    default:
      return false;
  }
}

model::DllReply beyond_limit(std::string_view what) {
  const Error error = limit::exceeded(Error::NoSystemResources, what, limit::mebibytes(model::kMostCallBytes),
                                      "Pass large data in a file.");
  return {false, error, std::string(cause::kept_for(error))};
}

// Builds the DLL call for a control code. Returns nothing if no resource DLL handles the target.
std::optional<model::DllCall> call_for(const ControlTarget& target, const model::ClusterView& view, std::uint32_t node,
                                       DWORD code) {
  const model::Target& object = target.object;
  const DWORD addressed = code >> CLUSCTL_OBJECT_SHIFT;
  if (object.kind == model::ObjectKind::Resource && addressed == CLUS_OBJECT_RESOURCE) {
    const auto has_dll = model::is_run_by_dll(target.cluster.model(), view.id, object.id);
    if (has_dll && !*has_dll) return std::nullopt;  // if the lookup failed, try the DLL: that call reports the error
    return model::DllCall{.resource_id = object.id, .code = code};
  }
  if (object.kind != model::ObjectKind::ResourceType || addressed != CLUS_OBJECT_RESOURCE_TYPE ||
      !model::is_among(view.dll_types, object.id))
    return std::nullopt;
  if (node == 0) {
    const model::NodeView* local = target.cluster.engine->local_node(view);
    if (local == nullptr || !local->runs()) local = view.first_running();
    node = local != nullptr ? local->number : 0;
  }
  return model::DllCall{.type = object.id, .node = node, .code = code};
}

// Refuses to delete a resource with CLUS_CHAR_DELETE_REQUIRES_ALL_NODES while a node is down. MS-CMRP 3.1.4.2.11.
Status check_nodes_for_deletion(const ClusterObject& cluster, const model::ClusterView& view, const std::string& id) {
  const auto down = std::ranges::find_if_not(view.nodes, &model::NodeView::runs);
  if (down == view.nodes.end()) return {};
  DWORD flags = 0;
  const model::DllReply reply =
      engine::call_dll(*cluster.engine, *cluster.views,
                       {.resource_id = id, .code = CLUSCTL_RESOURCE_GET_CHARACTERISTICS, .room = sizeof flags});
  if (reply.status == Error::None) reply.output.copy(reinterpret_cast<char*>(&flags), sizeof flags);
  if ((flags & CLUS_CHAR_DELETE_REQUIRES_ALL_NODES) == 0) return {};
  const Violation violation{
      model::refusal::kNotAllNodes,
      "The resource has CLUS_CHAR_DELETE_REQUIRES_ALL_NODES, and node " + down->name + " is down.",
      "Start all nodes first."};
  return violation.refuse();
}

}  // namespace

std::optional<model::DllReply> ask_dll(const ControlTarget& target, const model::ClusterView& view, std::uint32_t node,
                                       DWORD code, std::string_view input, std::size_t output_cb) {
  auto call = stays_in_cluster(code) ? std::nullopt : call_for(target, view, node, code);
  if (!call) return std::nullopt;
  if (input.size() > model::kMostCallBytes) return beyond_limit("The input for the resource DLL has");
  call->input = input;
  call->room = static_cast<std::uint32_t>(std::min(output_cb, model::kMostCallBytes));
  model::DllReply reply = engine::call_dll(*target.cluster.engine, *target.cluster.views, *std::move(call));
  if (declines(reply)) return reply;
  if (!reply.has_reached_dll && can_do_without_dll(code)) return std::nullopt;
  if (reply.status == Error::MoreData && reply.needed > model::kMostCallBytes)
    return beyond_limit("The output of the resource DLL has");
  return reply;
}

Status delete_with_dlls(const ClusterObject& cluster, const std::string& group_id,
                        const std::function<Status(model::Context)>& change) {
  const model::Context context = cluster.model();
  const auto view = cluster.views->last();
  if (!view || view->dll_types.empty()) return change(context);
  auto doomed = model::resources_deleted_by(context, cluster.id(), change);
  if (!doomed) return change(context);
  std::erase_if(*doomed, [&](const std::string& id) {
    const auto has_dll = model::is_run_by_dll(context, cluster.id(), id);
    return !has_dll || !*has_dll;
  });
  if (!doomed->empty() && group_id.empty())
    if (const Status allowed = check_nodes_for_deletion(cluster, *view, doomed->front()); !allowed) return allowed;
  if (!doomed->empty() && !group_id.empty())
    if (const Status ended = model::terminate_group(context, cluster.id(), group_id); !ended) return ended;
  // Notify each DLL of the deletion. Ignore the replies: neither a refusal nor an unreachable DLL blocks a deletion.
  for (const std::string& id : *doomed)
    engine::call_dll(*cluster.engine, *cluster.views, {.resource_id = id, .code = CLUSCTL_RESOURCE_DELETE});
  return change(context);
}

}  // namespace clus::api
