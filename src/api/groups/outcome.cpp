// Exports ClusapiGetOutcome and ClusapiGetExplanation: whether a group or resource will reach a goal, and why it waits,
// failed or moved.
#include "clusapi/outcome.h"

#include "api/edge/guard.hpp"
#include "api/edge/text_io.hpp"
#include "api/registry/key_object.hpp"
#include "model/groups/explanations.hpp"
#include "model/groups/move_outcomes.hpp"
#include "model/top/describe.hpp"

using namespace clus;
using namespace clus::api;

namespace {

static_assert(static_cast<DWORD>(model::Goal::Settled) == CLUSAPI_GOAL_SETTLED);
static_assert(static_cast<DWORD>(model::Goal::Online) == CLUSAPI_GOAL_ONLINE);
static_assert(static_cast<DWORD>(model::Goal::Offline) == CLUSAPI_GOAL_OFFLINE);
static_assert(static_cast<DWORD>(model::Topic::Wait) == CLUSAPI_EXPLAIN_WAIT);
static_assert(static_cast<DWORD>(model::Topic::LastFailure) == CLUSAPI_EXPLAIN_LAST_FAILURE);
static_assert(static_cast<DWORD>(model::Topic::LastMove) == CLUSAPI_EXPLAIN_LAST_MOVE);

struct AskedAbout {
  std::shared_ptr<ClusterObject> cluster;
  model::GroupOrResource object;
};

// Resolves a group or resource handle, and brings the cluster's state up to date by applying expired timers.
Result<AskedAbout> asked_about(HANDLE hObject) {
  AskedAbout asked;
  if (const auto group = object_of<GroupObject>(hObject))
    asked = {(*group)->cluster, {false, (*group)->id}};
  else if (const auto resource = object_of<ResourceObject>(hObject))
    asked = {(*resource)->cluster, {true, (*resource)->id}};
  else
    return Error::InvalidHandle;
  if (const auto view = asked.cluster->look(); !view) return view.error();
  return asked;
}

Result<model::Prospect> prospect_of_drain(HANDLE hObject) {
  const auto node = object_of<NodeObject>(hObject);
  if (!node) return node.error();
  const ClusterObject& cluster = *(*node)->cluster;
  const auto view = cluster.look();
  if (!view) return view.error();
  if (!(*node)->in(**view)) return Error::NodeNotFound;
  return model::outcome_of_drain(cluster.model(), cluster.id(), (*node)->number);
}

Result<model::Prospect> prospect_of_goal(HANDLE hObject, DWORD dwGoal) {
  if (dwGoal == CLUSAPI_GOAL_DRAINED) return prospect_of_drain(hObject);
  const auto asked = asked_about(hObject);
  if (!asked) return asked.error();
  const ClusterObject& cluster = *asked->cluster;
  if (dwGoal == CLUSAPI_GOAL_MOVED) {
    const auto group = object_of<GroupObject>(hObject);
    if (!group) return group.error();
    return model::outcome_of_move(cluster.model(), cluster.id(), (*group)->id, (*group)->departure());
  }
  if (dwGoal > CLUSAPI_GOAL_OFFLINE)
    return cause::keep(Error::InvalidParameter, "dwGoal is not a CLUSAPI_GOAL_* value.");
  return model::prospect_of(cluster.model(), cluster.id(), asked->object, static_cast<model::Goal>(dwGoal));
}

Result<model::Explanation> explain_reality(HANDLE hObject) {
  if (const auto cluster = cluster_of(static_cast<HCLUSTER>(hObject))) {
    const auto view = (*cluster)->look();
    if (!view) return view.error();
    return model::Explanation{(*view)->is_real ? "Its machines run its addresses, names and programs." : "",
                              (*cluster)->model().clock.now()};
  }
  const auto asked = asked_about(hObject);
  if (!asked) return asked.error();
  if (!asked->object.is_resource)
    return cause::keep(Error::InvalidParameter, "CLUSAPI_EXPLAIN_REAL is for a cluster or a resource.");
  const model::Context context = asked->cluster->model();
  const auto is_real = model::is_real_resource(context, asked->cluster->id(), asked->object.id);
  if (!is_real) return is_real.error();
  return model::Explanation{*is_real ? "The machine of its node runs it." : "", context.clock.now()};
}

Result<model::Explanation> explain_topic(HANDLE hObject, DWORD dwTopic) {
  if (dwTopic == CLUSAPI_EXPLAIN_REAL) return explain_reality(hObject);
  const auto asked = asked_about(hObject);
  if (!asked) return asked.error();
  if (dwTopic > CLUSAPI_EXPLAIN_LAST_MOVE)
    return cause::keep(Error::InvalidParameter, "dwTopic is not a CLUSAPI_EXPLAIN_* value.");
  const ClusterObject& cluster = *asked->cluster;
  return model::explanation_of(cluster.model(), cluster.id(), asked->object, static_cast<model::Topic>(dwTopic));
}

}  // namespace

DWORD WINAPI ClusapiGetOutcome(HANDLE hObject, DWORD dwGoal) {
  return guard([&]() -> Status {
    const auto prospect = prospect_of_goal(hObject, dwGoal);
    if (!prospect) return prospect.error();
    return prospect->why.empty() ? prospect->outcome : cause::keep(prospect->outcome, prospect->why);
  });
}

DWORD WINAPI ClusapiGetExplanation(HANDLE hObject, DWORD dwTopic, PFILETIME lpftTime, LPWSTR lpszText,
                                   LPDWORD lpcchText) {
  return guard([&]() -> Status {
    const auto explanation = explain_topic(hObject, dwTopic);
    if (!explanation) return explanation.error();
    if (!lpcchText) return cause::keep(Error::InvalidParameter, "lpcchText is null.");
    if (explanation->text.empty()) return Error::NotFound;
    const Status copied = copy_out(explanation->text, lpszText, lpcchText);
    if (copied && lpftTime) *lpftTime = to_filetime(explanation->at_ms);
    return copied;
  });
}
