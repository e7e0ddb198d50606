#pragma once
// Security descriptors as callers pass them, absolute or in one block, and as they are kept: in one block (self-relative).
// Nothing here enforces them.
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "clusapi.h"

namespace clus::api {

inline constexpr std::size_t kAclHeader = 8, kMostSubAuthorities = 15;   // bytes; parts of a SID

// The parts of a descriptor: bits of SECURITY_INFORMATION.
inline constexpr SECURITY_INFORMATION kSecurityParts = OWNER_SECURITY_INFORMATION | GROUP_SECURITY_INFORMATION |
                                                       DACL_SECURITY_INFORMATION | SACL_SECURITY_INFORMATION;

// What protects a key that nobody has given a descriptor: administrators own it and may do everything, as may the system.
std::string default_descriptor();

// The same for a cluster, with CLUSAPI_*_ACCESS as rights, and for the folder of its shared volumes.
std::string descriptor_of_cluster();
std::string descriptor_of_volumes();

// `kept` with these parts of the caller's descriptor in place of its own. InvalidSecurityDescriptor: a part is asked for that is
// not there, or is no valid SID or ACL. Trusts that what the caller's pointers name can be read.
Result<std::string> replace_parts(std::string_view kept, PSECURITY_DESCRIPTOR given, SECURITY_INFORMATION parts);

// These parts alone, as a descriptor. InvalidSecurityDescriptor: `kept` is none.
Result<std::string> select_parts(std::string_view kept, SECURITY_INFORMATION parts);

}  // namespace clus::api
