// What will come of a change of a group or a resource, and what has happened to it.
#include "clusapi/outcome.h"

#include "api/edge/guard.hpp"
#include "api/edge/text_io.hpp"
#include "api/registry/key_object.hpp"
#include "model/groups/explanations.hpp"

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

// What is due in its cluster has happened when this returns.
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

}  // namespace

DWORD WINAPI ClusapiGetOutcome(HANDLE hObject, DWORD dwGoal) {
  return guard([&]() -> Status {
    const auto asked = asked_about(hObject);
    if (!asked) return asked.error();
    if (dwGoal > CLUSAPI_GOAL_OFFLINE) return cause::keep(Error::InvalidParameter, "dwGoal is no CLUSAPI_GOAL_*.");
    const ClusterObject& cluster = *asked->cluster;
    const auto prospect =
        model::prospect_of(cluster.engine->model(), cluster.id(), asked->object, static_cast<model::Goal>(dwGoal));
    if (!prospect) return prospect.error();
    return prospect->why.empty() ? prospect->outcome : cause::keep(prospect->outcome, prospect->why);
  });
}

DWORD WINAPI ClusapiGetExplanation(HANDLE hObject, DWORD dwTopic, PFILETIME lpftTime, LPWSTR lpszText,
                                   LPDWORD lpcchText) {
  return guard([&]() -> Status {
    const auto asked = asked_about(hObject);
    if (!asked) return asked.error();
    if (!lpcchText) return cause::keep(Error::InvalidParameter, "lpcchText is null.");
    if (dwTopic > CLUSAPI_EXPLAIN_LAST_MOVE)
      return cause::keep(Error::InvalidParameter, "dwTopic is no CLUSAPI_EXPLAIN_*.");
    const ClusterObject& cluster = *asked->cluster;
    const auto told =
        model::explanation_of(cluster.engine->model(), cluster.id(), asked->object, static_cast<model::Topic>(dwTopic));
    if (!told) return told.error();
    if (told->text.empty()) return Error::NotFound;
    const Status copied = copy_out(told->text, lpszText, lpcchText);
    if (copied && lpftTime) *lpftTime = to_filetime(told->at_ms);
    return copied;
  });
}
