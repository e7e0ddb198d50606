#include "api/trace/seen_handles.hpp"

#include "api/edge/objects.hpp"
#include "api/registry/key_object.hpp"
#include "base/cause.hpp"
#include "base/sleep.hpp"
#include "base/text.hpp"

namespace clus::api::trace {
namespace {

constexpr std::size_t kRememberedClosed = 1'000;

std::shared_ptr<Object> object_behind(Word handle) {
  return process().handles.find_any(reinterpret_cast<const void*>(static_cast<std::uintptr_t>(handle)));
}

template <class T>
Json with_name(const char* kind, const Object& object) {
  return {{"kind", kind}, {"name", static_cast<const T&>(object).name}};
}

// Returns a snapshot of the cluster, to read its name for the trace. Neither applies timers nor triggers faults.
std::shared_ptr<const model::ClusterView> view_for_name(const ClusterObject& cluster) {
  if (auto view = cluster.views->last()) return view;
  const cause::Interlude interlude;
  const auto view = cluster.views->get(cluster.model());
  return view ? *view : nullptr;
}

Json kind_and_name(const Object& object) {
  switch (object.kind) {
    case Kind::Cluster: {
      const auto view = view_for_name(static_cast<const ClusterObject&>(object));
      return view ? Json{{"kind", "cluster"}, {"name", view->name}} : Json{{"kind", "cluster"}};
    }
    case Kind::Node:
      return with_name<NodeObject>("node", object);
    case Kind::Group:
      return with_name<GroupObject>("group", object);
    case Kind::GroupSet:
      return with_name<GroupSetObject>("set", object);
    case Kind::Resource:
      return with_name<ResourceObject>("resource", object);
    case Kind::Network:
      return with_name<NetworkObject>("network", object);
    case Kind::NetInterface:
      return with_name<NetInterfaceObject>("interface", object);
    case Kind::Key:
      return {{"kind", "key"}, {"name", static_cast<const KeyObject&>(object).key().path}};
    case Kind::Batch:
    case Kind::ReadBatch:
      return {{"kind", "batch"}};
    case Kind::ReadBatchReply:
    case Kind::BatchNotification:
      return {{"kind", "reply"}};
    case Kind::BatchPort:
    case Kind::NotifyPort:
      return {{"kind", "port"}};
    case Kind::TestSession:
      return {{"kind", "test session"}};
    default:
      return {{"kind", "enumeration"}};
  }
}

}  // namespace

Json SeenHandles::describe(Word handle, std::string_view function, const Json& place) {
  if (handle == 0) return nullptr;
  if (handle == UINTPTR_MAX) return {{"value", -1}, {"constant", "INVALID_HANDLE_VALUE"}};
  std::unique_lock lock(mutex_);
  const auto object = object_behind(handle);
  const auto seen = seen_.find(handle);
  // Return the cached description, unless a closed handle's value has been reused for a new object.
  if (seen != seen_.end() && !(object && seen->second.described.contains("closed"))) return seen->second.described;
  if (!object) return {{"kind", "invalid"}};
  lock.unlock();  // do not hold the lock while looking up a cluster's name, which may read the store
  Json described = kind_and_name(*object);
  lock.lock();
  described["handle"] = ++count_;
  seen_.insert_or_assign(handle, Seen{described, std::string(function), place});
  return described;
}

std::string SeenHandles::in_words(Word handle) {
  const auto object = object_behind(handle);
  if (!object) return "a closed handle";
  const Json described = kind_and_name(*object);
  std::string text = described.at("kind");
  if (described.contains("name")) text += " \"" + printable(described.value("name", "")) + '"';
  const std::lock_guard lock(mutex_);
  const auto seen = seen_.find(handle);
  return seen == seen_.end() ? text : text + " from " + seen->second.opened_by;
}

void SeenHandles::look_again(Word handle, bool by_fixture) {
  const std::lock_guard lock(mutex_);
  const auto seen = seen_.find(handle);
  if (seen == seen_.end() || seen->second.described.contains("closed") || object_behind(handle)) return;
  seen->second.described["closed"] = true;
  if (by_fixture) seen->second.described["by_fixture"] = true;
  closed_.push_back(handle);
  if (closed_.size() <= kRememberedClosed) return;
  const auto oldest = seen_.find(closed_.front());
  closed_.pop_front();
  if (oldest != seen_.end() && oldest->second.described.contains("closed")) seen_.erase(oldest);
}

std::vector<Json> SeenHandles::never_closed() {
  constexpr int kTries = 2'000, kPause_us = 500;
  std::unique_lock lock(mutex_, std::defer_lock);
  for (int tries = 0; !lock.try_lock(); sleep_us(kPause_us))
    if (++tries == kTries) return {};
  std::map<std::uint64_t, const Seen*> open;
  for (const auto& [handle, seen] : seen_)
    if (!seen.described.contains("closed")) open.emplace(seen.described.at("handle"), &seen);
  std::vector<Json> records;
  for (const auto& [number, seen] : open) {
    Json& record = records.emplace_back(new_record());
    record["never_closed"] = seen->described;
    record["opened_by"] = seen->opened_by;
    if (!seen->place.is_null()) record["place"] = seen->place;
  }
  return records;
}

}  // namespace clus::api::trace
