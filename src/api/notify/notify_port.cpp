#include "api/notify/notify_port.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <utility>

#include "api/registry/key_object.hpp"
#include "base/clock.hpp"
#include "base/text.hpp"

namespace clus::api {

// ---- ports --------------------------------------------------------------------------------------------------------

// Holds the port loosely: it may be closed long before the handle.
class NotifyPortObject::Listener final : public CloseListener {
 public:
  Listener(std::weak_ptr<notify::Port> port, const void* handle, std::optional<notify::Delivery> last)
      : port_(std::move(port)), handle_(handle), last_(std::move(last)) {}

  void handle_closed() noexcept override {
    try {
      if (const auto open = port_.lock()) open->handle_closed(handle_, last_);
    } catch (...) {  // no memory for the event: the handle is closed all the same
    }
    told_ = true;
  }
  bool told() const { return told_; }

 private:
  const std::weak_ptr<notify::Port> port_;
  const void* const handle_;
  const std::optional<notify::Delivery> last_;
  std::atomic<bool> told_{false};
};

Status NotifyPortObject::follow(const void* handle, std::optional<notify::Delivery> last) {
  const std::lock_guard lock(mutex_);
  if (listeners_.size() >= sweep_at_) {
    std::erase_if(listeners_, [](const auto& entry) { return entry.second->told(); });
    sweep_at_ = 2 * listeners_.size();
  }
  const Followed followed(reinterpret_cast<std::uintptr_t>(handle),
                          last ? std::optional(last->notify_key) : std::nullopt);
  auto known = listeners_.lower_bound(followed);  // without a last event any listener of the handle will do
  while (known != listeners_.end() && (last ? known->first == followed : known->first.first == followed.first)) {
    if (!known->second->told()) return {};
    known = listeners_.erase(known);  // of an earlier handle with this value
  }
  auto listener = std::make_shared<Listener>(port, handle, std::move(last));
  if (!process().handles.listen(handle, listener)) return Error::InvalidHandle;
  listeners_.emplace(followed, std::move(listener));
  return {};
}

void NotifyPortObject::bind(const ClusterObject& cluster) {
  const std::lock_guard lock(mutex_);
  engine_ = cluster.engine;
  views_ = cluster.views;
  played_ = cluster.connection.played;
}

// A new view may cost a read or a request, which an event that is here already should not.
Status NotifyPortObject::meet_faults() {
  std::unique_lock lock(mutex_);
  const auto engine = engine_.lock();
  const auto views = views_.lock();
  const std::string played = played_;
  lock.unlock();
  if (!engine || !views) return {};
  if (!port->holds_event() && !views->get(engine->model())) cause::forget();
  const auto view = views->last();
  return view ? api::meet_faults(*engine, *view, played) : Status();
}

Result<std::shared_ptr<NotifyPortObject>> port_of(HCHANGE handle, notify::Version version) {
  auto port = process().handles.find<NotifyPortObject>(handle);
  if (!port) return Error::InvalidHandle;
  if (port->port->version() != version) return Error::InvalidParameter;
  return port;
}

std::shared_ptr<notify::SpareTranslators> spares_of(ClusterObject& cluster) {
  const std::lock_guard lock(cluster.spares_mutex);
  if (!cluster.spare_translators) cluster.spare_translators = std::make_shared<notify::SpareTranslators>();
  return cluster.spare_translators;
}

// What is due and stays so for now, on a full disk for example, is tried again after a while.
notify::Source source_of(const std::shared_ptr<ClusterObject>& cluster) {
  static constexpr std::int64_t kRetry_ms = 1'000;
  const auto settle = [engine = cluster->engine, views = cluster->views]() -> std::optional<std::int64_t> {
    const auto view = engine->look(*views);
    if (!view) return std::nullopt;
    const auto check_ms = (*view)->has_attempt ? std::optional(clus::engine::kCallerCheck_ms) : std::nullopt;
    if ((*view)->next_due_ms == 0) return check_ms;
    const std::int64_t due_ms = (*view)->next_due_ms - engine->clock().now(), wait_ms = due_ms > 0 ? due_ms : kRetry_ms;
    return std::min(wait_ms, check_ms.value_or(wait_ms));
  };
  notify::Source source{cluster->model().store, cluster->id(), settle, process().translators()};
  source.spares = spares_of(*cluster);
  if (cluster->connection.depends_on_nodes() || cluster->connection.follows_name)
    source.connection.emplace(cluster->model(), cluster->id(), cluster->connection);
  return source;
}

// ---- what handles stand for -----------------------------------------------------------------------------------------

namespace {

using notify::ObjectType;

Watched watched(std::shared_ptr<ClusterObject> cluster, ObjectType type, std::string id, std::string name) {
  return {std::move(cluster), type, std::move(id), std::move(name), {}};
}

template <class T>
Watched named(const Object& object, ObjectType type) {
  const auto& named = static_cast<const T&>(object);
  return watched(named.cluster, type, named.id, named.name);
}

std::optional<Watched> watched_object(const std::shared_ptr<Object>& object) {
  switch (object->kind) {
    case Kind::Cluster: {
      auto cluster = std::static_pointer_cast<ClusterObject>(object);
      const std::string id = cluster->id();
      return watched(std::move(cluster), ObjectType::Cluster, id, {});
    }
    case Kind::Node: {
      const auto& node = static_cast<const NodeObject&>(*object);
      return watched(node.cluster, ObjectType::Node, std::to_string(node.number), node.name);
    }
    case Kind::Group:
      return named<GroupObject>(*object, ObjectType::Group);
    case Kind::GroupSet:
      return named<GroupSetObject>(*object, ObjectType::GroupSet);
    case Kind::Resource:
      return named<ResourceObject>(*object, ObjectType::Resource);
    case Kind::Network:
      return named<NetworkObject>(*object, ObjectType::Network);
    case Kind::NetInterface:
      return named<NetInterfaceObject>(*object, ObjectType::Interface);
    case Kind::Key: {
      const auto& key = static_cast<const KeyObject&>(*object);
      Watched found = watched(key.cluster, ObjectType::Registry, {}, {});
      found.key = fold_case(key.key().path);
      return found;
    }
    default:
      return std::nullopt;
  }
}

Status check_key(const KeyObject& key) {
  return (key.access & KEY_NOTIFY) == 0 ? Error::AccessDenied : key.exists().error();
}

}  // namespace

Result<Watched> watched_of(const void* handle) {
  const auto object = process().handles.find_any(handle);
  auto found = object ? watched_object(object) : std::nullopt;
  if (!found) return Error::InvalidHandle;
  if (found->type != ObjectType::Cluster && !found->cluster->lets_use_objects()) return Error::InvalidHandle;
  const auto view = found->cluster->look();
  if (!view) return view.error();
  if (object->kind == Kind::Key)
    if (const Status usable = check_key(static_cast<const KeyObject&>(*object)); !usable) return usable.error();
  if (object->kind == Kind::Node && !static_cast<const NodeObject&>(*object).in(**view)) return Error::NodeNotFound;
  if (found->type == ObjectType::Cluster) found->name = (*view)->name;
  return *std::move(found);
}

// ---- filters --------------------------------------------------------------------------------------------------------

namespace {

namespace change = notify::change;

// What there is to report of objects of a type, and what tells that a handle is closed (0: there are no handles of it).
struct TypeBits {
  ObjectType type;
  std::uint32_t changes;
  std::uint64_t flags, close_flag;
};

constexpr std::uint32_t kind_bits(ObjectType type) {
  const notify::ObjectKind& kind = *notify::kind_of(type);
  return kind.added | kind.deleted | kind.property | kind.state;
}

constexpr TypeBits kTypeBits[] = {
    {ObjectType::Cluster, ~std::uint32_t{0}, notify::cluster_flag::kAll, notify::cluster_flag::kHandleClose},
    {ObjectType::Group, kind_bits(ObjectType::Group), notify::group_flag::kAll, notify::group_flag::kHandleClose},
    {ObjectType::Resource, kind_bits(ObjectType::Resource), notify::resource_flag::kAll,
     notify::resource_flag::kHandleClose},
    {ObjectType::ResourceType, 0, notify::type_flag::kAll, 0},
    {ObjectType::Interface, kind_bits(ObjectType::Interface), notify::interface_flag::kAll,
     notify::interface_flag::kHandleClose},
    {ObjectType::Network, kind_bits(ObjectType::Network), notify::network_flag::kAll,
     notify::network_flag::kHandleClose},
    {ObjectType::Node, kind_bits(ObjectType::Node), notify::node_flag::kAll, notify::node_flag::kHandleClose},
    {ObjectType::Registry, change::kRegistry, notify::registry_flag::kAll, notify::registry_flag::kHandleClose},
    {ObjectType::Quorum, 0, CLUSTER_CHANGE_QUORUM_ALL_V2, 0},
    {ObjectType::SharedVolume, 0, notify::shared_volume_flag::kAll, 0},
    {ObjectType::SpacePort, 0, CLUSTER_CHANGE_SPACEPORT_CUSTOM_PNP_V2, 0},
    {ObjectType::Upgrade, 0, CLUSTER_CHANGE_UPGRADE_ALL, 0},
    {ObjectType::GroupSet, 0, notify::set_flag::kAll, notify::set_flag::kHandleClose},
};

const TypeBits* bits_of(ObjectType type) {
  const auto found = std::find_if(std::begin(kTypeBits), std::end(kTypeBits),
                                  [type](const TypeBits& bits) { return bits.type == type; });
  return found == std::end(kTypeBits) ? nullptr : found;
}

// A cluster stands for all its objects, and for the root of its registry.
void aim(notify::Registration& registration, const Watched& watched) {
  if (watched.type == ObjectType::Registry)
    registration.key = watched.key;
  else if (watched.type != ObjectType::Cluster)
    registration.object = watched.id;
}

}  // namespace

Result<notify::Registration> registration_of(const Watched& watched, DWORD changes) {
  const std::uint32_t own = bits_of(watched.type)->changes;
  if ((changes & ~(own | change::kHandleClose)) != 0 || (changes & own) == 0) return Error::InvalidParameter;
  notify::Registration registration;
  registration.changes = changes;
  aim(registration, watched);
  return registration;
}

Result<notify::Registration> registration_of(const Watched& watched, const NOTIFY_FILTER_AND_TYPE& filter) {
  const auto type = static_cast<ObjectType>(filter.dwObjectType);
  const auto flags = static_cast<std::uint64_t>(filter.FilterFlags);
  const TypeBits* bits = bits_of(type);
  if (!bits || flags == 0 || (flags & ~bits->flags) != 0) return Error::InvalidParameter;
  if (watched.type != ObjectType::Cluster && watched.type != type) return Error::InvalidParameter;
  notify::Registration registration;
  registration.type = type;
  registration.flags = flags;
  aim(registration, watched);
  return registration;
}

std::optional<notify::Delivery> told_of_close(const Watched& watched, const notify::Registration& registration) {
  const std::uint64_t flag = bits_of(watched.type)->close_flag;
  const bool asked = (registration.changes & change::kHandleClose) != 0 ||
                     (registration.type == watched.type && (registration.flags & flag) != 0);
  if (!asked) return std::nullopt;
  notify::Event event;
  event.change = change::kHandleClose;
  event.type = watched.type;
  event.flag = flag;
  event.subject = watched.id;
  event.id = watched.id;
  event.name = watched.name;
  return notify::Delivery{std::move(event), registration.notify_key};
}

}  // namespace clus::api
