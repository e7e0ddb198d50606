#pragma once
// Forwards control codes and deletions to resource DLLs, if the cluster has any.
#include <functional>
#include <optional>

#include "api/control/control.hpp"
#include "model/hosting/dll_calls.hpp"

namespace clus::api {

// Sends a control code to the target's resource DLL. `node` is the number of the API call's hHostNode, or 0. Returns
// nothing if the cluster itself must answer the code, as when the target has no DLL.
std::optional<model::DllReply> ask_dll(const ControlTarget& target, const model::ClusterView& view, std::uint32_t node,
                                       DWORD code, std::string_view input, std::size_t output_cb);

// Returns whether the resource DLL replied ERROR_INVALID_FUNCTION, which asks the cluster to handle the control code.
inline bool declines(const model::DllReply& reply) {
  return reply.has_reached_dll && reply.status == Error::InvalidFunction;
}

// Deletes resources by running `change`, after sending CLUSCTL_RESOURCE_DELETE to their DLLs. Nothing is sent if a dry
// run of `change` fails. `group_id` names the group being deleted, if any; if that group has DLL resources, it is
// terminated first.
Status delete_with_dlls(const ClusterObject& cluster, const std::string& group_id,
                        const std::function<Status(model::Context)>& change);

}  // namespace clus::api
