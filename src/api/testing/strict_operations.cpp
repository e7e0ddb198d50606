// Test operations for strict mode, which refuses calls that Windows would refuse, and for the warnings given otherwise.
#include "api/testing/operation.hpp"
#include "base/cause.hpp"
#include "base/strict.hpp"
#include "config/exploration.hpp"
#include "launch/gaps.hpp"

namespace clus::api::testing {
namespace {

Json warnings_as_json(const std::string& folder, WarningKind kind) {
  Json all = Json::array();
  for (const StrictWarning& each : read_strict_warnings(folder, kind))
    all.push_back(Json::object({{"code", each.code}, {"text", each.text}}));
  return all;
}

Result<Json> list_strict_warnings(const TestRequest& request) {
  const std::string& folder = request.engine().config().state_dir;
  Json reply = Json::object({{"warnings", warnings_as_json(folder, WarningKind::Warning)},
                             {"advisories", warnings_as_json(folder, WarningKind::Advisory)}});
  for (const launch::Gap kind : launch::kGaps)
    if (const auto names = launch::read_gaps(folder, kind); !names.empty())
      reply["advisories"].push_back(Json::object({{"code", 0}, {"text", launch::describe_gaps(kind, names)}}));
  if (request.flag("clear")) launch::clear_gaps(folder);
  if (const Status cleared = request.flag("clear") ? clear_strict_warnings(folder) : Status(); !cleared)
    return cleared.error();
  return reply;
}

Result<Json> add_strict_warning(const TestRequest& request) {
  const Violation violation{.error = from_win32(request.arguments.at("code").get<std::uint32_t>()),
                            .call = request.text("call"),
                            .reason = request.text("reason"),
                            .remedy = request.text("remedy"),
                            .kind = request.flag("advisory") ? WarningKind::Advisory : WarningKind::Warning};
  if (violation.call.size() + violation.cause().size() > 4 * cause::kMost)
    return refuse_argument("A warning has at most " + std::to_string(4 * cause::kMost) + " bytes.");
  request.engine().config().strict_mode().warn(violation);
  return Json::object();
}

Result<Json> advise_of_unused_setting(const TestRequest& request) {
  if (request.text("setting").size() + request.text("why").size() > cause::kMost)
    return refuse_argument("This advisory has at most " + std::to_string(cause::kMost) + " bytes.");
  request.engine().config().strict_mode().advise_of_no_effect(request.text("setting"), request.text("why"));
  return Json::object();
}

// Returns whether the fault explorer, `clusctl explore`, forces this strict mode rule on. While it injects drain
// failures, an incomplete move must return an error, so that the script under test can notice the failure.
bool is_needed_by_explore(std::string_view rule) {
  if (rule != "incomplete-move") return false;
  const auto setting = config::exploration_setting();
  return setting && setting->chosen && setting->chosen->name == config::kDrainFails;
}

// Returns whether a strict mode rule is in force for the request's cluster, either by configuration or because the rule
// always applies to clusters on real machines.
bool is_selected_for(const TestRequest& request, const LeniencyRow& row) {
  engine::Engine& engine = request.engine();
  Circumstance given = Circumstance::None;
  if (row.also_selected_by == Circumstance::RealCluster) {
    const auto id = engine.find(request.cluster);
    const auto view = id ? engine.views(*id)->get(engine.model()) : id.error();
    if (view && (*view)->is_real) given = Circumstance::RealCluster;
    cause::forget();
  }
  return engine.config().strict_mode().selects(Leniency{row.name}, given);
}

Result<Json> check_leniency(const TestRequest& request) {
  const std::string name = request.text("rule");
  const LeniencyRow* const row = find_row(Leniency{name});
  if (row == nullptr) return refuse_argument("Strict mode has no rule " + quoted_name(name) + ".");
  return Json::object({{"selected", is_selected_for(request, *row) || is_needed_by_explore(name)}});
}

Result<Json> connect_directly(const TestRequest& request) {
  request.session.roles[{engine::calling_thread(), true}] =
      std::make_unique<engine::PlayedComputers::Role>(request.engine().played_computers(), std::nullopt);
  return Json::object();
}

}  // namespace

/// ## Strict mode
///
/// - warning list: `warnings`, each with `code` and `text`: what [strict mode](configuration.md#strict-mode) would have
///   rejected; and `advisories`
/// - warning add: records such a warning
/// - warning unused: records the advisory that a `setting` has no effect, and `why`
/// - strict check: returns `selected`, which is true if the library behaves like Windows for that
///   [rule](strict-mode.md)
/// - connect directly: until the session ends, this thread has the same [exemptions from strict mode](strict-mode.md)
///   as `clusctl` when it opens a cluster, adds a node or destroys a cluster
Operations strict_operations() {
  using Type = Parameter::Type;
  return {{"warning list", {{"clear", Type::Flag}}, list_strict_warnings},
          {"warning add",
           {{"code", Type::Number, true},
            {"call", Type::Text, true},
            {"reason", Type::Text, true},
            {"remedy", Type::Text, true},
            {"advisory", Type::Flag}},
           add_strict_warning},
          {"warning unused", {{"setting", Type::Text, true}, {"why", Type::Text, true}}, advise_of_unused_setting},
          {"strict check", {{"rule", Type::Text, true}}, check_leniency},
          {"connect directly", {}, connect_directly}};
}

}  // namespace clus::api::testing
