#pragma once
// The control codes that a cluster sends to a resource DLL by itself, with their input.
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
Notices notices_of_starting();  // for a type
host::Control notice_of_creation();
host::Control notice_of_reason(const model::DllResource& dll_resource);  // why it goes offline
host::Hints hints_of_stop(const model::DllResource& dll_resource, const std::string& destination);

bool tells_of_deletion(const host::Control& control);

// A DLL trusts internal codes and their input, and whoever writes the store can post any call. So the only one that
// passes is DELETE, for a resource that is ended or being ended. `dll_resource` is null in a call for a type.
bool may_be_posted(const host::Control& control, const model::DllResource* dll_resource);

host::Control question_of_characteristics(Addressee addressee);
bool asks_for_reasons(const host::Answer& characteristics);

// Returns what the caller of a control code gets.
model::DllReply reply_of(const host::Control& control, const host::Answer& answer);

}  // namespace clus::supervisor
