#pragma once
// Builds the control codes that the cluster itself sends to a resource DLL, such as CLUSCTL_RESOURCE_SET_NAME, with
// their input buffers.
#include <string>
#include <vector>

#include "host/terms.hpp"
#include "model/hosting/dll_calls.hpp"
#include "model/hosting/dll_resources.hpp"

namespace clus::supervisor {

using Notices = std::vector<host::Control>;

enum class Addressee { Resource, Type };

Notices notices_of_change(const model::DllResource& before, const model::DllResource& now,
                          const model::Setting& setting);
Notices notices_of_nodes(const model::Setting& before, const model::Setting& now, Addressee addressee);
Notices notices_of_starting();  // returns CLUSCTL_RESOURCE_TYPE_STARTING_PHASE1 and PHASE2
host::Control notice_of_creation();
// Returns CLUSCTL_RESOURCE_STATE_CHANGE_REASON, which says why the resource goes offline.
host::Control notice_of_reason(const model::DllResource& dll_resource);
host::Hints hints_of_stop(const model::DllResource& dll_resource, const std::string& destination);

bool tells_of_deletion(const host::Control& control);

// Returns whether a program's control code may be passed to the DLL. DLLs trust internal codes, so programs may send
// only one: DELETE, for a resource that is stopped or being terminated. `dll_resource` is null for a resource type.
bool may_be_posted(const host::Control& control, const model::DllResource* dll_resource);

host::Control question_of_characteristics(Addressee addressee);
bool asks_for_reasons(const host::Answer& characteristics);

// Converts the resource host's answer to a control code into the reply for the calling program.
model::DllReply reply_of(const host::Control& control, const host::Answer& answer);

}  // namespace clus::supervisor
