// What programs see of a simulated computer: its name, its cluster service and its HKLM\Cluster.
#include <charconv>
#include <utility>

#include "api/cluster/domain.hpp"
#include "api/testing/computer_json.hpp"
#include "api/testing/operation.hpp"
#include "base/cause.hpp"
#include "base/hex.hpp"
#include "clusapi/errors.h"
#include "clusapi/resource_platform.h"
#include "engine/computer_programs.hpp"
#include "model/cluster/computers.hpp"
#include "model/indexes.hpp"
#include "model/keys.hpp"
#include "model/names.hpp"
#include "model/registry/key_reader.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"

namespace clus::api::testing {
namespace {

struct AskedComputer {
  model::ComputerStatus status;
  std::string domain;
  bool is_known = false;
};

// An address resource leads to its owner, and the name of the cluster to that of the core group.
Result<std::string> answering_node(engine::Engine& engine, const model::ClusterView& view, const std::string& name) {
  if (const model::NodeView* const node = engine.find_node(view, name)) return node->name;
  if (const auto address = parse_ip(name)) {
    const auto holder = model::find_holder(engine.model(), *address);
    if (!holder || !*holder) return holder ? Error::RpcServerUnavailable : holder.error();
    const auto resource = model::resource_status(engine.model(), view.id, (*holder)->resource_id);
    if (!resource) return resource.error();
    return resource->owner;
  }
  std::string core;
  const Status read = model::inspect(engine.model(), {model::keys::seq(view.id)}, [&](model::Transaction& tx) {
    core = model::group_of_type(tx, view.id, model::kGroupTypeCore);
    return Status();
  });
  if (!read) return read.error();
  const auto status = model::group_status(engine.model(), view.id, core);
  if (!status) return status.error();
  return status->owner;
}

// Finds the computer that answers to a name or an address, after applying what is due in its cluster.
Result<AskedComputer> asked_computer(const TestRequest& request) {
  engine::Engine& engine = request.engine();
  std::string name = request.text("name");
  if (name.empty() || name == ".") name = engine.own_name();
  AskedComputer asked{{{name}}, {}};
  if (engine.setup().of_machines) return asked;
  const auto host = model::find_host(engine.model(), name);
  if (!host) return host.error();
  const bool is_own = !*host && engine.is_own_name(name);
  if (is_own) name = engine.own_name();
  std::shared_ptr<const model::ClusterView> view;
  if (const auto id = engine.find(name)) {
    const auto views = engine.views(*id);
    (void)engine.look(*views);
    view = views->last();
  } else if (id.error() != Error::RpcServerUnavailable && id.error() != Error::EndpointNotRegistered) {
    return id.error();  // or the caller would take the name for that of a real computer
  }
  cause::forget();
  if (view && !is_own && !*host) {
    auto answering = answering_node(engine, *view, name);
    if (!answering) return answering.error();
    name = *std::move(answering);
  }
  const Status read = model::inspect(engine.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) {
    asked.status = model::Inventory(tx).status(name);
    return Status();
  });
  if (!read) return read.error();
  const model::ComputerStatus& status = asked.status;
  asked.is_known = (status.computer.is_described || !status.cluster_id.empty()) && !(view && view->of_machines);
  const auto of_caller = domain_of_caller();
  if (!of_caller) return of_caller.error();
  const bool has_cluster_domain = view && status.node != 0 && !view->domain.empty();
  asked.domain = status.computer.domain.value_or(has_cluster_domain ? view->domain : *of_caller);
  return asked;
}

Result<Json> shutdown_since(const std::string& boot, const AskedComputer& asked) {
  model::Shutdowns before;
  const char* const end = boot.data() + boot.size();
  const char* const dot = std::from_chars(boot.data(), end, before.of_computer).ptr;
  if (dot == end || *dot != '.' || std::from_chars(dot + 1, end, before.of_node).ptr != end)
    return refuse_argument("The argument \"boot\" must come from an earlier reply.");
  const model::ShutdownKind kind = asked.status.shutdown_since(before);
  if (kind == model::ShutdownKind::None) return Json();
  return Json(kind == model::ShutdownKind::Graceful ? "Graceful" : "PowerLoss");
}

Result<Json> tell_computer_status(const TestRequest& request) {
  const auto asked = asked_computer(request);
  if (!asked) return asked.error();
  const model::Computer& computer = asked->status.computer;
  Json reply = {{"domain", asked->domain.empty() ? Json() : Json(asked->domain)},
                {"name", computer.name},
                {"netbiosName", model::netbios_name(computer.name)},
                {"known", asked->is_known},
                {"simulated", !request.engine().setup().of_machines},
                {"power", computer.is_off ? "Off" : "On"},
                {"boot", std::to_string(asked->status.shutdowns.of_computer) + '.' +
                             std::to_string(asked->status.shutdowns.of_node)},
                {"service", service_text(asked->status.service)},
                {"starting", asked->status.is_starting},
                {"shuttingDown", asked->status.is_shutting_down},
                {"serviceConfig",
                 {{"displayName", "Cluster Service"},
                  {"description", "Lets this computer take part in a failover cluster."},
                  {"path", R"(C:\Windows\Cluster\clussvc.exe -s)"},
                  {"account", "LocalSystem"}}}};
  if (!request.arguments.contains("boot")) return reply;
  auto shutdown = shutdown_since(request.text("boot"), *asked);
  if (!shutdown) return shutdown;
  reply["shutdown"] = *std::move(shutdown);
  return reply;
}

Result<Json> switch_service(const TestRequest& request) {
  const auto asked = asked_computer(request);
  if (!asked) return asked.error();
  const model::ComputerStatus& status = asked->status;
  const std::string& name = status.computer.name;
  const auto refuse = [&](std::uint32_t code, const char* why) {
    return cause::keep(from_win32(code), "The cluster service of " + printable(name) + why);
  };
  const bool starts = request.flag("running"), runs = status.service == model::ClusterService::Running;
  if (status.computer.is_off) return cause::keep(Error::RpcServerUnavailable, model::why_off(name));
  if (status.service == model::ClusterService::Missing)
    return refuse(ERROR_SERVICE_DOES_NOT_EXIST, " is not installed.");
  if (starts && runs) return refuse(ERROR_SERVICE_ALREADY_RUNNING, " is already running.");
  if (!starts && !runs) return refuse(ERROR_SERVICE_NOT_ACTIVE, " is not running.");
  if (status.service == model::ClusterService::Disabled)
    return refuse(ERROR_SERVICE_DISABLED, " is disabled, because the computer is in no cluster.");
  if (status.node == 0) return refuse(ERROR_SERVICE_SPECIFIC_ERROR, " cannot start, because its node was evicted.");
  return empty_reply(model::switch_cluster_service(request.engine().model(), name, starts));
}

Result<Json> attach_to_computer(const TestRequest& request) {
  auto hold = engine::attach_program(request.engine(), request.text("name"), request.flag("grace"));
  if (hold) request.session.program = *std::move(hold);
  return empty_reply(hold.error());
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

Operations computer_system_operations() {
  using Type = Parameter::Type;
  const Parameter name{"name", Type::Text};
  return {{"computer status", {name, {"boot", Type::Text}}, tell_computer_status},
          {"computer service", {name, {"running", Type::Flag, true}}, switch_service},
          {"computer attach", {{"name", Type::Text, true}, {"grace", Type::Flag}}, attach_to_computer},
          {"computer registry", {name, {"key", Type::Text}, {"value", Type::Text}, {"list", Type::Flag}}, read_hive}};
}

}  // namespace clus::api::testing
