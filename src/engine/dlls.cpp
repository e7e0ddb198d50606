#include "engine/dlls.hpp"

#include <chrono>
#include <utility>

#include "base/cause.hpp"
#include "model/hosting/dll_types.hpp"
#include "model/state/resources/dll_rows.hpp"

namespace clus::engine {
namespace {

constexpr Millis kLookDuringCall_ms = 250;

model::DllReply reply_of_failure(Error error, bool is_sent) {
  model::DllReply reply{is_sent, error, std::string(cause::kept_for(error))};
  cause::forget();
  return reply;
}

Result<model::DllReply> await_reply(Engine& engine, model::ViewCache& views, store::Watch& watch,
                                    const model::DllCall& call, Millis limit_ms) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(limit_ms + model::kHostLead_ms);
  while (std::chrono::steady_clock::now() < end) {
    const auto batch = watch.next(kLookDuringCall_ms);
    if (batch) {
      const store::Event& event = batch->events.back();
      if (event.type == store::Event::Type::Delete)
        return cause::keep(model::kNoDll, model::why_without_dll(call.type));
      if (auto reply = model::reply_in(model::decode(event.kv.value).value_or(model::Record{})))
        return *std::move(reply);
      continue;
    }
    if (batch.error() == Error::InvalidData)
      return cause::keep(Error::InvalidData, "The cluster state was replaced before the resource DLL responded.");
    if (batch.error() != Error::WaitTimeout) return batch.error();
    const auto view = engine.look(views);
    if (!view) return view.error();
    if (const model::NodeView* const node = (*view)->find(call.node); node == nullptr || !node->runs())
      return cause::keep(Error::HostNodeNotAvailable, "The node went down before the resource DLL responded.");
  }
  return cause::keep(Error::Timeout, "The resource DLL of the type \"" + call.type +
                                         "\" did not respond within DeadlockTimeout. See the cluster log.");
}

}  // namespace

model::DllReply call_dll(Engine& engine, model::ViewCache& views, model::DllCall call) {
  const model::Context context = engine.model();
  const std::string& cluster_id = views.cluster_id();
  const std::string key = model::prefix_of_dll_calls(cluster_id) + make_guid(context.clock, context.random);
  const auto watch = context.store.watch(key, "", 0);
  const auto limit_ms = watch ? model::post_call(context, cluster_id, key, call) : watch.error();
  if (!limit_ms) return reply_of_failure(limit_ms.error(), false);
  auto reply = await_reply(engine, views, **watch, call, *limit_ms);
  if (reply) return *std::move(reply);
  model::DllReply failure = reply_of_failure(reply.error(), true);
  (void)model::erase_call(context, cluster_id, key);
  return failure;
}

bool bury_dead_supervisor(Engine& engine, const model::ClusterView& view) {
  const auto lives = engine.setup().owners.held(view.supervisor);
  const bool is_buried = lives && !*lives && model::supervisor_has_left(engine.model(), view.id, view.supervisor);
  // Discard the error text of a failed check or cleanup: a read-only process leaves the cleanup to other processes.
  if (!lives || !*lives) cause::forget();
  return is_buried;
}

}  // namespace clus::engine
