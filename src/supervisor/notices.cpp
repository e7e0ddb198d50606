#include "supervisor/notices.hpp"

#include <cstring>

#include "base/contains.hpp"
#include "base/text.hpp"
#include "clusapi.h"
#include "clusapi/resource_dll.h"

namespace clus::supervisor {
namespace {

template <class T>
std::string bytes_of(const T& data) {
  return {reinterpret_cast<const char*>(&data), sizeof data};
}

host::Control with_name(std::uint32_t code, const std::string& name) {
  const std::u16string wide = to_utf16(name);
  return {code, {reinterpret_cast<const char*>(wide.c_str()), sizeof(char16_t) * (wide.size() + 1)}};
}

bool may_own(const model::DllResource& dll_resource, failover::NodeNumber node) {
  return dll_resource.possible.empty() || contains(dll_resource.possible, node);
}

CLUSTER_RESOURCE_STATE_CHANGE_REASON reason_of(const model::DllResource& dll_resource) {
  if (dll_resource.destination == 0) return eResourceStateChangeReasonUnknown;
  if (dll_resource.leaves_for == failover::MoveReason::Failover) return eResourceStateChangeReasonFailover;
  if (dll_resource.leaves_for == failover::MoveReason::Return) return eResourceStateChangeReasonFailedMove;
  return eResourceStateChangeReasonMove;
}

}  // namespace

Notices notices_of_change(const model::DllResource& before, const model::DllResource& now,
                          const model::Setting& setting) {
  Notices notices;
  if (now.name != before.name) notices.push_back(with_name(CLUSCTL_RESOURCE_SET_NAME, now.name));
  if (now.group_id != before.group_id) {
    notices.push_back(with_name(CLUSCTL_RESOURCE_LEAVING_GROUP, before.group_name));
    notices.push_back(with_name(CLUSCTL_RESOURCE_JOINING_GROUP, now.group_name));
  }
  for (const auto& [id, name] : before.providers)
    if (!now.providers.contains(id)) notices.push_back(with_name(CLUSCTL_RESOURCE_REMOVE_DEPENDENCY, name));
  for (const auto& [id, name] : now.providers)
    if (!before.providers.contains(id)) notices.push_back(with_name(CLUSCTL_RESOURCE_ADD_DEPENDENCY, name));
  if (now.possible == before.possible) return notices;
  for (const auto& [number, node] : setting.nodes) {
    const bool may = may_own(now, number);
    if (may != may_own(before, number))
      notices.push_back(with_name(may ? CLUSCTL_RESOURCE_ADD_OWNER : CLUSCTL_RESOURCE_REMOVE_OWNER, node.name));
  }
  return notices;
}

Notices notices_of_nodes(const model::Setting& before, const model::Setting& now, Addressee addressee) {
  Notices notices;
  if (before.nodes.empty() || now.nodes.empty()) return notices;
  const DWORD object = addressee == Addressee::Type ? CLUS_OBJECT_RESOURCE_TYPE : CLUS_OBJECT_RESOURCE;
  const DWORD base = object << CLUSCTL_OBJECT_SHIFT;
  for (const auto& [number, node] : before.nodes)
    if (!now.nodes.contains(number)) notices.push_back(with_name(base | CLCTL_EVICT_NODE, node.name));
  for (const auto& [number, node] : now.nodes)
    if (!before.nodes.contains(number)) notices.push_back(with_name(base | CLCTL_INSTALL_NODE, node.name));
  return notices;
}

Notices notices_of_starting() {
  return {{CLUSCTL_RESOURCE_TYPE_STARTING_PHASE1}, {CLUSCTL_RESOURCE_TYPE_STARTING_PHASE2}};
}

host::Control notice_of_creation() { return {CLUSCTL_RESOURCE_INITIALIZE}; }

host::Control notice_of_reason(const model::DllResource& dll_resource) {
  const CLUSCTL_RESOURCE_STATE_CHANGE_REASON_STRUCT reason{
      sizeof reason, CLUSCTL_RESOURCE_STATE_CHANGE_REASON_VERSION_1, reason_of(dll_resource)};
  return {CLUSCTL_RESOURCE_STATE_CHANGE_REASON, bytes_of(reason)};
}

host::Hints hints_of_stop(const model::DllResource& dll_resource, const std::string& destination) {
  const bool returns = dll_resource.leaves_for == failover::MoveReason::Return;
  return {returns ? std::uint32_t{CLUS_RESDLL_OFFLINE_RETURNING_TO_SOURCE_NODE_BECAUSE_OF_ERROR} : 0, destination};
}

bool tells_of_deletion(const host::Control& control) { return control.code == CLUSCTL_RESOURCE_DELETE; }

bool may_be_posted(const host::Control& control, const model::DllResource* dll_resource) {
  if ((control.code & CLCTL_INTERNAL_MASK) == 0) return true;
  return dll_resource != nullptr && tells_of_deletion(control) && control.input.empty() &&
         (!dll_resource->may_run || dll_resource->order.task == failover::Task::Terminate);
}

host::Control question_of_characteristics(Addressee addressee) {
  if (addressee == Addressee::Type) return {CLUSCTL_RESOURCE_TYPE_GET_CHARACTERISTICS, {}, sizeof(DWORD)};
  return {CLUSCTL_RESOURCE_GET_CHARACTERISTICS, {}, sizeof(DWORD)};
}

bool asks_for_reasons(const host::Answer& characteristics) {
  DWORD flags = 0;
  if (characteristics.status != Error::None || characteristics.output.size() < sizeof flags) return false;
  std::memcpy(&flags, characteristics.output.data(), sizeof flags);
  return (flags & CLUS_CHAR_REQUIRES_STATE_CHANGE_REASON) != 0;
}

model::DllReply reply_of(const host::Control& control, const host::Answer& answer) {
  const bool asks_characteristics =
      control.code == CLUSCTL_RESOURCE_GET_CHARACTERISTICS || control.code == CLUSCTL_RESOURCE_TYPE_GET_CHARACTERISTICS;
  if (asks_characteristics && answer.status == Error::InvalidFunction && answer.can_arbitrate) {
    if (control.room < sizeof(DWORD)) return {true, Error::MoreData, {}, {}, sizeof(DWORD)};
    return {true, Error::None, {}, bytes_of(DWORD{CLUS_CHAR_QUORUM}), sizeof(DWORD)};
  }
  // The first field says whether the control code reached the DLL: yes if the host has no error text (`why`) of its
  // own, or if the host died.
  return {answer.why.empty() || answer.status == host::kHostEnded,
          answer.of_control != Error::None ? answer.of_control : answer.status, answer.why, answer.output,
          answer.needed};
}

}  // namespace clus::supervisor
