#pragma once
// What an HCHANGE stands for, and what its registrations are about.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "api/edge/objects.hpp"
#include "base/sync.hpp"
#include "notify/port.hpp"

namespace clus::api {

class NotifyPortObject : public Object {
 public:
  static constexpr Kind kKind = Kind::NotifyPort;
  explicit NotifyPortObject(notify::Version version)
      : Object(kKind), port(std::make_shared<notify::Port>(version)) {}
  ~NotifyPortObject() override { port->close(); }

  // The port is told when the handle is closed, and tells `last` then. InvalidHandle: it is closed already.
  Status follow(const void* handle, std::optional<notify::Delivery> last);

  // The port follows this cluster.
  void bind(const ClusterObject& cluster);

  // Lets a call that asks for an event meet the faults of its function, if the port has a cluster.
  Status meet_faults();

  const std::shared_ptr<notify::Port> port;

 private:
  class Listener;
  using Followed = std::pair<std::uintptr_t, std::optional<std::uintptr_t>>;   // a handle, and the key of its last event

  Mutex mutex_;
  std::map<Followed, std::shared_ptr<Listener>> listeners_;   // under the mutex; the handle table only knows them
  std::size_t sweep_at_ = 0;                              // with so many, those of closed handles are dropped
  std::weak_ptr<engine::Engine> engine_;                  // under the mutex; the port holds both
  std::weak_ptr<model::ViewCache> views_;
  std::string played_;                                    // of its connection
};

// InvalidHandle: no live port. InvalidParameter: of the other kind.
Result<std::shared_ptr<NotifyPortObject>> port_of(HCHANGE handle, notify::Version version);

// What a handle stands for that is given with a filter.
struct Watched {
  std::shared_ptr<ClusterObject> cluster;
  notify::ObjectType type = notify::ObjectType::Cluster;
  std::string id, name;
  std::string key;                       // Registry: folded path
};

// InvalidHandle: none that events could be about. RpcServerUnavailable: its cluster is no more. Of a key also KeyDeleted, and
// AccessDenied when it was opened without KEY_NOTIFY.
Result<Watched> watched_of(const void* handle);

// The registration for what a handle stands for. InvalidParameter: the bits are not of its type, or are none at all.
// A cluster takes bits of every type, for all objects of it.
Result<notify::Registration> registration_of(const Watched& watched, DWORD changes);
Result<notify::Registration> registration_of(const Watched& watched, const NOTIFY_FILTER_AND_TYPE& filter);

// What the port tells when the handle is closed; nothing when the registration does not ask for it.
std::optional<notify::Delivery> told_of_close(const Watched& watched, const notify::Registration& registration);

notify::Source source_of(const std::shared_ptr<ClusterObject>& cluster);

}  // namespace clus::api
