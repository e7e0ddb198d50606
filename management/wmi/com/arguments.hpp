#pragma once
// Checks for COM arguments that WMI's documentation forbids, although this library could serve the call. Each check
// throws a Failure. Any thread may call these functions.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// The flags that each synchronous method of IWbemServices allows.
inline constexpr LONG kMethodFlags = WBEM_FLAG_RETURN_IMMEDIATELY;
inline constexpr LONG kObjectFlags = kMethodFlags | WBEM_FLAG_USE_AMENDED_QUALIFIERS;
inline constexpr LONG kGetFlags = kObjectFlags | WBEM_FLAG_DIRECT_READ;
inline constexpr LONG kPutFlags = kObjectFlags | WBEM_FLAG_UPDATE_ONLY | WBEM_FLAG_CREATE_ONLY;
inline constexpr LONG kEventFlags = kObjectFlags | WBEM_FLAG_FORWARD_ONLY;
inline constexpr LONG kClassListFlags = kEventFlags | WBEM_FLAG_SHALLOW;
inline constexpr LONG kInstanceListFlags = kClassListFlags | WBEM_FLAG_DIRECT_READ;
inline constexpr LONG kQueryFlags =
    kEventFlags | WBEM_FLAG_DIRECT_READ | WBEM_FLAG_ENSURE_LOCATABLE | WBEM_FLAG_PROTOTYPE;

// Given the flags that a synchronous method allows, returns the flags that its ...Async form allows.
constexpr LONG with_sink(LONG flags) {
  return (flags & ~(WBEM_FLAG_RETURN_IMMEDIATELY | WBEM_FLAG_FORWARD_ONLY)) | WBEM_FLAG_SEND_STATUS;
}

// No source shows Windows refusing an unlisted flag, so this check only warns, except in strict mode.
void check_flags(const char* method, LONG flags, LONG allowed);
void check_credentials(bool is_local, const std::string& user, const std::string& authority);
void check_variant_type(const cim::Member& member, VARTYPE given);

}  // namespace clus::wmi
