#include "role.hpp"

#include <algorithm>

#include "base/health_check.hpp"
#include "base/text.hpp"
#include "model/names.hpp"
#include "model/state/addresses/subnet.hpp"
#include "outcomes.hpp"
#include "properties.hpp"

namespace clusctl {
namespace {

using clus::model::Subnet;

struct ServiceKind {
  const char *option, *type, *property;
  CLUSGROUP_TYPE group_type;
};
constexpr ServiceKind kServiceKinds[] = {
    {"--service", "Generic Service", "ServiceName", ClusGroupTypeGenericService},
    {"--application", "Generic Application", "CommandLine", ClusGroupTypeGenericApplication},
    {"--agent", "Generic Script", "ScriptFilepath", ClusGroupTypeGenericScript}};

struct KnownSubnet {
  std::string network{};
  Subnet subnet{};
  bool is_for_clients = false;
};

std::vector<KnownSubnet> subnets_of(HCLUSTER cluster) {
  std::vector<KnownSubnet> found;
  for (const std::string& name : names_of(cluster, Kind::Network)) {
    Json values = Json::object();
    for (const Property& each : read_properties(Target(cluster, Kind::Network, name), Which::Common))
      values[each.name] = value_of(each);
    const bool is_for_clients = (values.value("Role", 0U) & ClusterNetworkRoleClientAccess) != 0;
    for (const std::string version : {"IPv4", "IPv6"}) {
      const Json addresses = values.value(version + "Addresses", Json::array());
      const Json lengths = values.value(version + "PrefixLengths", Json::array());
      for (std::size_t i = 0; i < addresses.size() && i < lengths.size(); ++i)
        if (const auto subnet =
                clus::model::parse_subnet(addresses[i].get<std::string>() + '/' + lengths[i].get<std::string>()))
          found.push_back({name, *subnet, is_for_clients});
    }
  }
  return found;
}

// Of nested networks it takes the smallest, as routing does.
PlannedResource plan_address(const Call& call, const std::string& text, const std::vector<KnownSubnet>& subnets) {
  const auto address = clus::parse_ip(text.substr(0, text.find('/')));
  const auto stated = clus::model::parse_subnet(text);
  if (!address || (!stated && text.find('/') != std::string::npos))
    throw WrongUsage{'"' + text + "\" is not an IP address, such as 10.0.0.51", call.command->words};
  const KnownSubnet* best = nullptr;
  std::vector<std::string> all;
  for (const KnownSubnet& each : subnets) {
    if (!each.is_for_clients) continue;
    all.push_back(clus::ip_text(each.subnet.network) + '/' + std::to_string(each.subnet.prefix));
    const bool fits = stated ? each.subnet == *stated : each.subnet.contains(*address);
    if (fits && (best == nullptr || each.subnet.prefix > best->subnet.prefix)) best = &each;
  }
  if (best == nullptr)
    throw Failure{kFailed, "No client network of the cluster contains " + text + ".",
                  all.empty() ? "It has none." : "It has " + joined(all, ", ") + "."};
  const std::uint32_t prefix = best->subnet.prefix;
  if (const char* const why = clus::why_no_host(*address, prefix))
    throw Failure{kFailed, "A role cannot have the address " + text + ": " + why + ".", {}};
  const std::string plain = clus::ip_text(*address);
  return {call.word(0) + " IP Address " + plain,
          address->v6 ? "IPv6 Address" : "IP Address",
          {"Address=" + plain, "Network=" + best->network,
           address->v6 ? "PrefixLength=" + std::to_string(prefix) : "SubnetMask=" + clus::netmask(prefix)}};
}

const ServiceKind* service_kind_of(const Call& call) {
  const ServiceKind* found = nullptr;
  for (const ServiceKind& kind : kServiceKinds) {
    if (!call.has(kind.option)) continue;
    if (found != nullptr)
      throw WrongUsage{"give only one of --service, --application and --agent", call.command->words};
    if (call.text(kind.option).empty()) throw WrongUsage{std::string(kind.option) + " is empty", call.command->words};
    found = &kind;
  }
  if (found == nullptr && call.has("--set"))
    throw WrongUsage{"--set needs --service, --application or --agent", call.command->words};
  if (call.has("--check") && (found == nullptr || call.has("--agent")))
    throw WrongUsage{"--check needs --service or --application", call.command->words};
  return found;
}

PlannedResource plan_service(const Call& call, const ServiceKind& kind) {
  PlannedResource service{call.word(0) + " Service", kind.type, call.texts("--set")};
  service.properties.push_back(std::string(kind.property) + '=' + call.text(kind.option));
  const auto is_directory = [](const std::string& setting) {
    return clus::same_folded(setting.substr(0, setting.find('=')), "CurrentDirectory");
  };
  if (call.has("--application") && std::ranges::none_of(service.properties, is_directory))
    service.properties.emplace_back("CurrentDirectory=/");  // Windows requires one, and this is a runner's default
  if (call.has("--check")) {
    const std::string url = call.text("--check");
    if (!clus::HealthCheck::parse(url))
      throw WrongUsage{'"' + url + "\" is not " + clus::HealthCheck::kExpected, call.command->words};
    service.properties.push_back(std::string(clus::kHealthCheckProperty) + '=' + url);
  }
  return service;
}

// Windows' defaults give up for an hour after one failure on each node. And a service that is restarted in place after
// a failed check would wait out its PendingTimeout there.
void plan_real_policy(const Call& call, RolePlan& plan) {
  plan.policy = {"FailoverThreshold=4294967294"};
  if (call.has("--check"))
    plan.layers.back().front().policy = {"RestartThreshold=0", "LooksAlivePollInterval=2000",
                                         "IsAlivePollInterval=5000"};
}

}  // namespace

std::vector<Option> with_role_options(std::vector<Option> options) {
  options.insert(
      options.end(),
      {{"--ip", "ADDRESS", "add an IP address, on the network that contains it (repeatable)", true},
       {"--name", "NAME", "add a network name for the addresses"},
       {"--service", "UNIT", "add a Generic Service: a systemd unit in a real cluster"},
       {"--application", "LINE", "add a Generic Application with this command line"},
       {"--agent", "FILE", "add a Generic Script: an OCF resource agent in a real cluster"},
       {"--set", "PROPERTY=VALUE", "private property of the service, application or agent (repeatable)", true},
       {"--check", "URL", "health check of the service or application, such as http://localhost/"}});
  return options;
}

RolePlan plan_role(const Call& call, HCLUSTER cluster) {
  const ServiceKind* const kind = service_kind_of(call);
  const std::vector<std::string> addresses = call.list("--ip");
  if (addresses.empty() && (call.has("--name") || call.has("--ip")))
    throw WrongUsage{"--ip with an address is missing", call.command->words};
  RolePlan plan{.group = call.word(0)};
  if (!addresses.empty()) {
    const std::vector<KnownSubnet> subnets = subnets_of(cluster);
    auto& layer = plan.layers.emplace_back();
    for (const std::string& each : addresses) layer.push_back(plan_address(call, each, subnets));
  }
  if (call.has("--name")) {
    const std::string name = call.text("--name");
    if (name.empty()) throw WrongUsage{"--name is empty", call.command->words};
    plan.layers.push_back(
        {{call.word(0) + " Name", "Network Name", {"Name=" + clus::model::netbios_name(name), "DnsName=" + name}}});
  }
  if (kind != nullptr) {
    plan.layers.push_back({plan_service(call, *kind)});
    plan.group_type = kind->group_type;
  }
  if (!plan.layers.empty() && explanation_of(cluster, CLUSAPI_EXPLAIN_REAL)) plan_real_policy(call, plan);
  return plan;
}

void create_planned(HCLUSTER cluster, HGROUP group, const RolePlan& plan) {
  if (!plan.policy.empty()) set_properties(Target(cluster, Kind::Group, plan.group), Which::Common, plan.policy);
  std::vector<std::string> providers;
  for (const auto& layer : plan.layers) {
    std::vector<std::string> made;
    for (const PlannedResource& each : layer) {
      const Resource resource(CreateClusterResource(group, wide(each.name).c_str(), wide(each.type).c_str(), 0));
      if (!resource) throw failure(GetLastError());
      const Target target(cluster, Kind::Resource, each.name);
      if (!each.policy.empty()) set_properties(target, Which::Common, each.policy);
      if (!providers.empty())
        check(SetClusterResourceDependencyExpression(resource.get(), wide(joined(providers, " or ")).c_str()));
      set_properties(target, Which::Private, each.properties);  // UseNetworkName needs the dependency
      made.push_back('[' + target.ask_text(CLCTL_GET_ID) + ']');
    }
    providers = std::move(made);
  }
}

}  // namespace clusctl
