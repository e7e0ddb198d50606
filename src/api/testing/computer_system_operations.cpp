// Test operations that report a simulated computer's status and cluster registry, and control its cluster service.
#include <charconv>
#include <utility>

#include "api/testing/computer_facts.hpp"
#include "api/testing/computer_json.hpp"
#include "api/testing/named_computer.hpp"
#include "base/cause.hpp"
#include "base/format.hpp"
#include "clusapi/errors.h"
#include "clusapi/resource_platform.h"
#include "engine/computer_programs.hpp"
#include "faults/conditions.hpp"
#include "model/catalog/names.hpp"
#include "model/cluster/computers.hpp"
#include "model/registry/key_reader.hpp"

namespace clus::api::testing {
namespace {

Result<engine::NamedComputer> asked_computer(const TestRequest& request) {
  return named_computer(request, request.text("name"));
}

Result<Json> shutdown_since(const std::string& boot, const engine::NamedComputer& asked) {
  model::Shutdowns before;
  const char* const end = boot.data() + boot.size();
  const char* const dot = std::from_chars(boot.data(), end, before.of_computer).ptr;
  if (dot == end || *dot != '.' || std::from_chars(dot + 1, end, before.of_node).ptr != end)
    return refuse_argument("The argument \"boot\" must come from an earlier reply.");
  const model::ShutdownKind kind = asked.status.shutdown_since(before);
  if (kind == model::ShutdownKind::None) return Json();
  return Json(kind == model::ShutdownKind::Graceful ? "Graceful" : "PowerLoss");
}

Json status_as_json(const TestRequest& request, const engine::NamedComputer& asked) {
  constexpr const char* kKinds[] = {"Computer", "Cluster", "Role"};
  const model::ComputerStatus& status = asked.status;
  const model::Computer& computer = status.computer;
  const std::string& host = parse_ip(asked.host_name) ? computer.name : asked.host_name;
  return {{"domain", asked.domain.empty() ? Json() : Json(asked.domain)},
          {"name", computer.name},
          {"netbiosName", model::netbios_name(computer.name)},
          {"known", asked.is_simulated},
          {"simulated", !request.engine().setup().of_machines},
          {"power", computer.is_off ? "Off" : "On"},
          {"boot", std::to_string(status.shutdowns.of_computer) + '.' + std::to_string(status.shutdowns.of_node)},
          {"service", service_text(status.service)},
          {"serviceConfig", cluster_service_config()},
          {"starting", status.is_starting},
          {"shuttingDown", status.is_shutting_down},
          {"kind", kKinds[static_cast<std::size_t>(asked.kind)]},
          {"hostName", model::qualified_name(host, asked.domain)},
          {"loopback", engine::loopback_address_of(host)},
          {"answers", asked.answers()}};
}

Result<Json> tell_computer_status(const TestRequest& request) {
  const auto asked = asked_computer(request);
  if (!asked) return asked.error();
  Json reply = status_as_json(request, *asked);
  if (request.arguments.contains("connect") && asked->is_simulated) {
    if (const Status reached = engine::check_reachable(request.engine(), *asked, request.text("connect")); !reached)
      return reached.error();
  } else if (request.arguments.contains("connect") && !request.engine().is_own_name(asked->host_name)) {
    if (const std::string warning = warn_of_unknown_computer(request, request.text("name"), true); !warning.empty())
      reply["warning"] = warning;
  }
  for (const std::string& part : request.arguments.value("with", std::vector<std::string>())) {
    auto facts = facts_of_computer(request, *asked, part);
    if (!facts) return facts;
    reply[part] = *std::move(facts);
  }
  if (!request.arguments.contains("boot")) return reply;
  auto shutdown = shutdown_since(request.text("boot"), *asked);
  if (!shutdown) return shutdown;
  reply["shutdown"] = *std::move(shutdown);
  return reply;
}

Result<Json> list_simulated_names(const TestRequest& request) {
  const auto names = engine::simulated_names(request.engine());
  if (!names) return names.error();
  return Json(*names);
}

Status switch_service_of(const TestRequest& request, const engine::NamedComputer& asked) {
  const model::ComputerStatus& status = asked.status;
  const std::string& name = status.computer.name;
  const auto refuse = [&](std::uint32_t code, const char* why) {
    return cause::keep(from_win32(code), "The cluster service of " + printable(name) + why);
  };
  const bool starts = request.flag("running"), runs = status.service == model::ClusterService::Running;
  if (const Status reached = engine::check_reachable(request.engine(), asked, "a command for a service"); !reached)
    return reached;
  if (status.service == model::ClusterService::Missing)
    return refuse(ERROR_SERVICE_DOES_NOT_EXIST, " is not installed.");
  if (starts && runs) return refuse(ERROR_SERVICE_ALREADY_RUNNING, " is already running.");
  if (!starts && !runs) return refuse(ERROR_SERVICE_NOT_ACTIVE, " is not running.");
  if (status.service == model::ClusterService::Disabled)
    return refuse(ERROR_SERVICE_DISABLED, " is disabled, because the computer is in no cluster.");
  if (status.node == 0) return refuse(ERROR_SERVICE_SPECIFIC_ERROR, " cannot start, because its node was evicted.");
  return model::switch_cluster_service(request.engine().model(), name, starts);
}

Result<Json> switch_service(const TestRequest& request) {
  const auto asked = asked_computer(request);
  if (!asked) return asked.error();
  const char* const function = request.flag("running") ? faults::kStartFunction : faults::kStopFunction;
  return empty_reply(as_call_of(function, request, *asked, [&] { return switch_service_of(request, *asked); }));
}

Result<Json> attach_to_computer(const TestRequest& request) {
  auto hold = engine::attach_program(request.engine(), request.text("name"), request.flag("grace"));
  if (!hold) return hold.error();
  request.session.program = *std::move(hold);
  return Json::object();
}

Json hive_value_as_json(const model::Value& value) {
  return {{"name", value.name}, {"type", static_cast<std::uint32_t>(value.type)}, {"data", to_hex(value.data)}};
}

Status list_hive_key(model::Context context, model::registry::KeyReader& reader, Json& reply) {
  const auto summary = reader.summary(context);
  if (!summary) return summary.error();
  reply["time"] = summary->written_ms;
  for (Json& subkeys = reply["subkeys"];;) {
    const auto subkey = reader.subkey_at(context, subkeys.size());
    if (subkey.error() == Error::NoMoreItems) break;
    if (!subkey) return subkey.error();
    subkeys.push_back({{"name", subkey->name}, {"time", subkey->written_ms}});
  }
  for (Json& values = reply["values"];;) {
    const auto value = reader.value_at(context, values.size());
    if (!value) return value.error() == Error::NoMoreItems ? Error::None : value.error();
    values.push_back(hive_value_as_json(*value));
  }
}

Result<Json> read_hive(const TestRequest& request) {
  const auto asked = asked_computer(request);
  if (!asked) return asked.error();
  if (asked->status.service != model::ClusterService::Running)
    return cause::keep(Error::FileNotFound, "The cluster registry is loaded only while the cluster service runs.");
  const model::Context context = request.engine().model();
  auto key = model::registry::open_root(context, asked->status.cluster_id);
  if (key) key = model::registry::open(context, *key, request.text("key"));
  if (!key) return key.error();
  model::registry::KeyReader reader(*std::move(key));
  Json reply = {{"subkeys", Json::array()}, {"values", Json::array()}};
  if (request.flag("list")) {
    if (const Status listed = list_hive_key(context, reader, reply); !listed) return listed.error();
  } else if (request.arguments.contains("value")) {
    const auto value = reader.value(context, request.text("value"));
    if (!value && value.error() != Error::FileNotFound) return value.error();
    if (value) reply["values"].push_back(hive_value_as_json(**value));
  }
  return reply;
}

}  // namespace

/// ## The system of a computer
///
/// - computer status: the [status](#status-of-a-computer) of the computer that answers to a name or address, by default
///   the local one
/// - computer names: an array of all [simulated names](computers.md#names)
/// - computer service: starts or stops the cluster service, as an administrator
/// - computer attach: marks the session as a program that runs on this computer. An operation that cuts the computer's
///   power then waits for the session to close. With `grace`, a graceful shutdown does not wait
/// - computer registry: `values` (`name`, `type`, hexadecimal `data`) and `subkeys` (`name`, `time`) in
///   `HKLM\Cluster`. Pass either `value` or `list`
///
/// ### Status of a computer
///
/// | member | meaning |
/// | --- | --- |
/// | `known` | true if the name is simulated. The caller must then not pass requests for it to the operating system |
/// | `simulated` | false on a site, whose nodes are machines |
/// | `name`, `netbiosName`, `domain`, `power` | of the computer that answers |
/// | `service`, `serviceConfig` | its cluster service |
/// | `boot` | an opaque value that identifies the current boot. If you pass it in a later request, the reply's
///   `shutdown` says how the computer has gone down since: `Graceful`, `PowerLoss`, or null if it has not |
/// | `kind`, `hostName` | `Computer`, `Cluster` or `Role`, and its full name |
/// | `loopback` | an address in 127.0.0.0/8 that stands for the name |
/// | `answers` | a ping would be answered |
/// | `starting` | the cluster service is still starting |
/// | `shuttingDown` | the node is draining before a shutdown |
///
/// To check whether a command could reach the computer, pass the command's name as `connect`. If it could not, the
/// request fails with `RPC_S_SERVER_UNAVAILABLE`. For an unknown name that resembles a simulated one, it records and
/// returns a `warning`. `with` adds any of these members:
///
/// | member | contents |
/// | --- | --- |
/// | `system` | `product`, `version`, `major`, `minor`, `build`, `processors` and `memoryMb`; `bootTime` and `time` in
///   milliseconds since 1970 |
/// | `addresses` | the simulated IP addresses of the name |
/// | `features` | the names of the installed features |
/// | `services` | `ClusSvc` and the services of Generic Service resources: `name`, `displayName`, `description`,
///   `path`, `account`, `startType`, `state` (`Stopped`, `StartPending`, `Running` or `StopPending`) and, if any,
///   `resource` |
/// | `registry` | the values of the keys in `HKLM` that give the computer's name, its Windows version and its cluster
///   service, by path |
Operations computer_system_operations() {
  using Type = Parameter::Type;
  const Parameter name{"name", Type::Text};
  return {{"computer status",
           {name, {"boot", Type::Text}, {"with", Type::Texts}, {"connect", Type::Text}},
           tell_computer_status},
          {"computer names", {}, list_simulated_names},
          {"computer service", {name, {"running", Type::Flag, true}}, switch_service},
          {"computer attach", {{"name", Type::Text, true}, {"grace", Type::Flag}}, attach_to_computer},
          {"computer registry", {name, {"key", Type::Text}, {"value", Type::Text}, {"list", Type::Flag}}, read_hive}};
}

}  // namespace clus::api::testing
