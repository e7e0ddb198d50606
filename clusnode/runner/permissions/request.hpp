#pragma once
// Translates a resource's properties into a request, which the allowlist must then permit. Drivers never see the
// properties themselves.
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "runner/permissions/entry.hpp"

namespace clus::runner {

struct AddressRequest {
  Subnet network{};
  std::optional<Ip> fixed{};  // if unset, the runner picks an address from the allowed ranges
};

struct NameRequest {
  std::string label{};
  std::uint32_t ttl_s = 0;
};

struct ProgramRequest {
  Entry entry{};            // the allowlist entry to look for; fields that only root sets have their defaults
  std::string host_name{};  // the program's host name with UseNetworkName; otherwise empty
};

// What a resource asks to run: an address, a name or a program. An Outcome instead is an error that no allowlist entry
// could fix; its message quotes no unvalidated property.
using Request = std::variant<AddressRequest, NameRequest, ProgramRequest, Outcome>;
Request request_of(const model::ResourceSpec& spec, const Reserved& reserved);

// These return a clause that says why no resource may have the address or name, or null if it is not reserved.
const char* why_reserved(const Ip& address, const Reserved& reserved);
const char* why_reserved(const Ip& address, const Subnet& network, const Reserved& reserved);
const char* why_reserved(const std::string& label, const Reserved& reserved);

}  // namespace clus::runner
