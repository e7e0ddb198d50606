#include "runner/permissions/request.hpp"

#include <algorithm>
#include <map>

#include "base/ip_address.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/hosting/resource_specs.hpp"
#include "runner/permissions/ranges.hpp"

namespace clus::runner {
namespace {

std::string property(const model::ResourceSpec& spec, std::string_view name) {
  for (const auto& [key, value] : spec.properties)
    if (same_folded(key, name)) return value;
  return {};
}

bool is_set(const model::ResourceSpec& spec, std::string_view flag) {
  const std::string value = property(spec, flag);
  return !value.empty() && value != "0";
}

bool has_twins(const model::PropertyTexts& properties) {
  std::map<std::string, int> counts;
  return std::any_of(properties.begin(), properties.end(),
                     [&](const auto& each) { return ++counts[fold_case(each.first)] > 1; });
}

Outcome never(const std::string& why) { return {Error::AccessDenied, why}; }

// Builds the request of an address resource. The prefix length is always that of its cluster network: SubnetMask,
// PrefixLength and OverrideAddressMatch cannot widen it.
Request address_request(const model::ResourceSpec& spec, bool v6, const Reserved& reserved) {
  const auto network = Subnet::parse(spec.network);
  const auto address = Ip::parse(property(spec, "Address"));
  const bool leases = v6 ? model::wants_lease(spec) : is_set(spec, "EnableDhcp");
  if (!leases) {
    if (!address || address->v6 != v6)
      return never(std::string("Its Address is not a numeric address for ") + (v6 ? "IPv6" : "IPv4") + ". Correct it.");
    const bool is_inside = network && network->contains(*address);
    const char* const why = is_inside ? why_reserved(*address, *network, reserved) : why_reserved(*address, reserved);
    if (why != nullptr)
      return never("No resource may have " + address->text() + ": " + why + ". Choose another Address.");
  }
  if (!network || network->first.v6 != v6)
    return Outcome{Error::NetworkNotFound, "It has no Network for its address. Name a network of the cluster there."};
  if (leases) return AddressRequest{*network};
  if (!network->contains(*address))
    return Outcome{Error::NetworkNotFound, "Its Address " + address->text() + " is not in its Network " +
                                               network->text() + ". Change one of the two."};
  return AddressRequest{*network, address};
}

std::variant<std::string, Outcome> label_in(const model::ResourceSpec& spec, const Reserved& reserved) {
  const auto label = label_of(spec.name.label);
  if (!label)
    return never(
        "Its network name is not a host name, which has up to 63 letters, digits and inner hyphens, not only digits, "
        "and no dot.");
  if (const char* const why = why_reserved(*label, reserved))
    return never("No resource may have the name " + *label + ": " + why + ". Choose another one.");
  return *label;
}

Request name_request(const model::ResourceSpec& spec, const Reserved& reserved) {
  constexpr std::uint32_t kLongestTtl_s = 0x7FFF'FFFF;  // the largest TTL that RFC 2181 allows
  const auto label = label_in(spec, reserved);
  if (const auto* refusal = std::get_if<Outcome>(&label)) return *refusal;
  const std::uint32_t ttl_s = stored_number(property(spec, "HostRecordTTL"));
  return NameRequest{std::get<std::string>(label), std::min(ttl_s, kLongestTtl_s)};
}

Request program_request(const Entry& entry, const std::string& host_name = {}) {
  if (const auto flaw = flaw_of(entry)) return never("It cannot run: " + *flaw + ". Correct its private properties.");
  return ProgramRequest{entry, host_name};
}

Request application_request(const model::ResourceSpec& spec, const Reserved& reserved) {
  ApplicationEntry entry{.command_line = property(spec, "CommandLine"),
                         .uses_network_name = is_set(spec, "UseNetworkName"),
                         .health_check = property(spec, kHealthCheckProperty)};
  if (const std::string directory = property(spec, "CurrentDirectory"); !directory.empty()) entry.directory = directory;
  if (!entry.uses_network_name) return program_request(entry);
  if (spec.name.label.empty())
    return never("It has UseNetworkName, but depends on no Network Name. Add that dependency, or clear the property.");
  const auto label = label_in(spec, reserved);
  if (const auto* refusal = std::get_if<Outcome>(&label)) return *refusal;
  return program_request(entry, std::get<std::string>(label));
}

Request script_request(const model::ResourceSpec& spec) {
  constexpr char kPath[] = "ScriptFilepath";
  AgentEntry entry{.path = property(spec, kPath), .parameters = spec.properties};
  std::erase_if(entry.parameters, [&](const auto& each) { return same_folded(each.first, kPath); });
  return program_request(entry);
}

}  // namespace

Request request_of(const model::ResourceSpec& spec, const Reserved& reserved) {
  if (has_twins(spec.properties)) return never("Two of its private properties differ only in their case. Delete one.");
  if (spec.type == "IP Address") return address_request(spec, false, reserved);
  if (spec.type == "IPv6 Address") return address_request(spec, true, reserved);
  if (spec.type == "Network Name") return name_request(spec, reserved);
  if (spec.type == "Generic Application") return application_request(spec, reserved);
  if (spec.type == "Generic Service")
    return program_request(UnitEntry{full_unit_name(property(spec, "ServiceName")), property(spec, "StartupParameters"),
                                     property(spec, kHealthCheckProperty)});
  if (spec.type == "Generic Script") return script_request(spec);
  if (model::find_standard_type(spec.type) == nullptr) return ProgramRequest{DllEntry{spec.type}};
  return never("No machine runs resources of its type.");
}

const char* why_reserved(const Ip& address, const Reserved& reserved) {
  const IpAddress same{address.v6, address.bytes};
  if (const char* const why = why_no_host(same, same.bits())) return why;
  const bool is_taken =
      std::find(reserved.addresses.begin(), reserved.addresses.end(), address) != reserved.addresses.end();
  return is_taken ? "it is the address of a machine or of a gateway" : nullptr;
}

const char* why_reserved(const Ip& address, const Subnet& network, const Reserved& reserved) {
  const bool is_for_all = address == network.first || (!address.v6 && address == network.last());
  // A subnet of one or two addresses has no network or broadcast address.
  if (is_for_all && network.prefix + 1 < 8 * address.size()) return "it is the network or broadcast address";
  return why_reserved(address, reserved);
}

const char* why_reserved(const std::string& label, const Reserved& reserved) {
  for (const char* own : {"localhost", "ip6-localhost", "ip6-loopback", "ip6-localnet", "ip6-mcastprefix",
                          "ip6-allnodes", "ip6-allrouters"})
    if (label == own) return "it is local to each machine";
  const bool is_taken = std::any_of(reserved.names.begin(), reserved.names.end(),
                                    [&](const std::string& name) { return same_folded(first_label(name), label); });
  return is_taken ? "it is the name of a machine" : nullptr;
}

}  // namespace clus::runner
