#pragma once
// What root's file must have for a wish. This is the one place that reads the properties of a resource.
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "runner/permissions/entry.hpp"

namespace clus::runner {

struct AddressRequest {
  Subnet network{};
  std::optional<Ip> fixed{};  // nothing: any of the ranges
};

struct NameRequest {
  std::string label{};
  std::uint32_t ttl_s = 0;
};

struct ProgramRequest {
  Entry entry{};            // what is root's choice has its default
  std::string host_name{};  // a label; empty: it asks for none
};

// An outcome is a refusal that no file could mend. It quotes nothing of the wish that has not been checked.
using Request = std::variant<AddressRequest, NameRequest, ProgramRequest, Outcome>;
Request request_of(const model::Wish& wish, const Reserved& reserved);

// These return why no resource may have it, as a clause; null: one may.
const char* why_reserved(const Ip& address, const Reserved& reserved);
const char* why_reserved(const Ip& address, const Subnet& network, const Reserved& reserved);
const char* why_reserved(const std::string& label, const Reserved& reserved);

}  // namespace clus::runner
