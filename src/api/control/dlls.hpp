#pragma once
// Forwards control codes and deletions to resource DLLs. Nothing is sent if the cluster's view lists no DLL types.
#include <functional>
#include <optional>

#include "api/control/control.hpp"
#include "model/hosting/dll_calls.hpp"

namespace clus::api {

// Sends a control code to the target's resource DLL. `node` is the caller's host node, or 0. Returns nothing if the
// cluster itself must answer the code, as when the target has no DLL.
std::optional<model::DllReply> ask_dll(const ControlTarget& target, const model::ClusterView& view, std::uint32_t node,
                                       DWORD code, std::string_view input, std::size_t output_cb);

// Returns whether the DLL leaves the answer to the cluster.
inline bool declines(const model::DllReply& reply) {
  return reply.has_reached_dll && reply.status == Error::InvalidFunction;
}

// Runs `change`, which deletes resources. Unless a dry run fails, their DLLs first get CLUSCTL_RESOURCE_DELETE.
// `group_id` names the group being deleted, if any; a group with DLL resources is terminated before they are notified.
Status delete_with_dlls(const ClusterObject& cluster, const std::string& group_id,
                        const std::function<Status(model::Context)>& change);

}  // namespace clus::api
