// The operation `cluster health`.
#include "api/testing/operation.hpp"
#include "base/cause.hpp"
#include "model/health.hpp"
#include "store/rules.hpp"

namespace clus::api::testing {
namespace {

Result<model::Health> present_health(const TestRequest& request) {
  engine::Engine& engine = request.engine();
  if (const auto newest = engine.model().store.catch_up(); !newest) return newest.error();
  const auto id = engine.find(request.cluster);
  if (!id) return id.error();
  (void)engine.look(*engine.views(*id));
  cause::forget();
  return model::read_health(engine.model(), *id);
}

// A daemon that says it has no majority has answered the question. One that says nothing has not.
Result<Json> tell_health(const TestRequest& request) {
  auto health = present_health(request);
  if (!health && cause::kept_for(health.error()).find(store::kNoMajority) != std::string_view::npos) {
    health = model::Health{request.cluster, {{model::Urgency::Critical, "majority", "", store::kNoMajority}}};
    cause::forget();
  }
  if (!health) return health.error();
  Json findings = Json::array();
  for (const model::HealthFinding& each : health->findings)
    findings.push_back(
        {{"status", model::name_of(each.urgency)}, {"kind", each.kind}, {"object", each.object}, {"text", each.text}});
  return Json::object({{"cluster", health->cluster},
                       {"status", model::name_of(health->urgency())},
                       {"code", static_cast<int>(health->urgency())},
                       {"nodes", health->nodes},
                       {"nodesUp", health->nodes_up},
                       {"roles", health->roles},
                       {"rolesOnline", health->roles_online},
                       {"findings", std::move(findings)}});
}

}  // namespace

Operations health_operations() { return {{"cluster health", {}, tell_health}}; }

}  // namespace clus::api::testing
