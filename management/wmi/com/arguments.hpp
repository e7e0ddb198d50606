#pragma once
// The arguments that WMI's reference pages forbid, although we could serve the call. Each function throws a Failure in
// strict mode, and otherwise warns. Threads: any.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// The flags that the synchronous methods of IWbemServices take.
inline constexpr LONG kMethodFlags = WBEM_FLAG_RETURN_IMMEDIATELY;
inline constexpr LONG kObjectFlags = kMethodFlags | WBEM_FLAG_USE_AMENDED_QUALIFIERS;
inline constexpr LONG kGetFlags = kObjectFlags | WBEM_FLAG_DIRECT_READ;
inline constexpr LONG kPutFlags = kObjectFlags | WBEM_FLAG_UPDATE_ONLY | WBEM_FLAG_CREATE_ONLY;
inline constexpr LONG kEventFlags = kObjectFlags | WBEM_FLAG_FORWARD_ONLY;
inline constexpr LONG kClassListFlags = kEventFlags | WBEM_FLAG_SHALLOW;
inline constexpr LONG kInstanceListFlags = kClassListFlags | WBEM_FLAG_DIRECT_READ;
inline constexpr LONG kQueryFlags =
    kEventFlags | WBEM_FLAG_DIRECT_READ | WBEM_FLAG_ENSURE_LOCATABLE | WBEM_FLAG_PROTOTYPE;

// Returns the flags of a method's asynchronous form.
constexpr LONG with_sink(LONG flags) {
  return (flags & ~(WBEM_FLAG_RETURN_IMMEDIATELY | WBEM_FLAG_FORWARD_ONLY)) | WBEM_FLAG_SEND_STATUS;
}

void check_flags(const char* method, LONG flags, LONG allowed);
void check_credentials(bool is_local, const std::string& user, const std::string& authority);
void check_variant_type(const cim::Member& member, VARTYPE given);

}  // namespace clus::wmi
