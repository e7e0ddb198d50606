// Notification ports that tell of batches of a key of the cluster registry, and of what is below it.
#include <mutex>

#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/follow.hpp"
#include "notify/connection_watch.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;

namespace {

constexpr std::int64_t kWait_ms = 60'000;      // at once; a close wakes the waiting

struct PortObject : Object {
  static constexpr Kind kKind = Kind::BatchPort;
  explicit PortObject(std::shared_ptr<KeyObject> its_key) : Object(kKind), key(std::move(its_key)) {}

  // From now on.
  Status begin() {
    const std::string prefix = model::keys::all_of_cluster(key->cluster->id());
    auto begun = key->model().store.watch(prefix, store::prefix_end(prefix), 0);
    if (!begun) return begun.error();
    if (const model::Connection& opened = key->cluster->connection; opened.depends_on_nodes()) {
      connection.emplace(key->model(), key->cluster->id(), model::Connection{opened.host, opened.server});
      if (const Status read = connection->begin(0); !read) return read;
    }
    const std::lock_guard lock(watch_mutex);
    watch = std::move(*begun);
    if (closed) watch->cancel();
    return {};
  }

  void close() {
    const std::lock_guard lock(watch_mutex);
    closed = true;
    watch->cancel();
  }

  const std::shared_ptr<KeyObject> key;
  Mutex turn;                                  // held while one thread waits and takes what comes
  bool destroyed = false;                      // its cluster; of the one who has the turn
  std::optional<notify::ConnectionWatch> connection;   // of the one who has the turn
  Mutex watch_mutex;                           // of the two below; the one who has the turn may use the watch without
  std::unique_ptr<store::Watch> watch;
  bool closed = false;
};

// The pointers that callers get live in it.
struct NotificationObject : Object {
  static constexpr Kind kKind = Kind::BatchNotification;
  struct Line {
    registry::BatchCommand command;
    std::u16string name;
  };
  explicit NotificationObject(std::vector<registry::BatchCommand> commands) : Object(kKind) {
    for (auto& command : commands) {
      std::u16string name = to_utf16(command.name);
      lines.push_back({std::move(command), std::move(name)});
    }
  }

  std::vector<Line> lines;
  std::atomic<std::size_t> next{0};
};

bool destroys(const std::vector<store::Event>& events, const std::string& cluster_id) {
  const std::string root = model::keys::reg(cluster_id, "");
  for (const auto& event : events)
    if (event.type == store::Event::Type::Delete && event.kv.key == root) return true;
  return false;
}

// What has not been fetched for so long is forgotten, and with it perhaps the end of the cluster.
Error begin_anew(PortObject& port) {
  if (const Status begun = port.begin(); !begun) return begun.error();
  const auto root = registry::open_root(port.key->model(), port.key->cluster->id());
  port.destroyed = !root && root.error() == Error::RpcServerUnavailable;
  return root ? Error::NotifyEnumDir : root.error();
}

Result<std::vector<registry::BatchCommand>> next_batch(PortObject& port) {
  const std::lock_guard lock(port.turn);
  const auto& cluster_id = port.key->cluster->id();
  while (!port.destroyed) {
    auto batch = port.watch->next(kWait_ms);
    if (!batch) {
      switch (batch.error()) {
        case Error::WaitTimeout: continue;
        case Error::Aborted: return Error::NoMoreItems;              // the port was closed
        case Error::InvalidData: return begin_anew(port);
        default: return batch.error();
      }
    }
    port.destroyed = destroys(batch->events, cluster_id);
    if (port.destroyed) break;
    if (port.connection && port.connection->follow(*batch).is_missed) {
      if (const Status reached = port.key->cluster->reach(); !reached) return reached.error();
    }
    auto commands = registry::follow(cluster_id, port.key->key().path, batch->events);
    if (!commands.empty()) return commands;
  }
  return Error::RpcServerUnavailable;
}

}  // namespace

LONG WINAPI ClusterRegCreateBatchNotifyPort(HKEY hKey, HREGBATCHPORT* phBatchNotifyPort) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!hKey || !phBatchNotifyPort) return Error::InvalidParameter;
    const auto key = existing_key(hKey, KEY_NOTIFY);
    if (!key) return key.error();
    auto port = std::make_shared<PortObject>(*key);
    if (const Status begun = port->begin(); !begun) return begun;
    const auto handle = process().handles.add(std::move(port));
    if (!handle) return handle.error();
    *phBatchNotifyPort = static_cast<HREGBATCHPORT>(*handle);
    return {};
  }));
}

LONG WINAPI ClusterRegCloseBatchNotifyPort(HREGBATCHPORT hBatchNotifyPort) {
  return static_cast<LONG>(guard([&]() -> Status {
    const auto port = process().handles.remove<PortObject>(hBatchNotifyPort);
    if (!port) return Error::InvalidHandle;
    port->close();
    return {};
  }));
}

LONG WINAPI ClusterRegGetBatchNotification(HREGBATCHPORT hBatchNotify, HREGBATCHNOTIFICATION* phBatchNotification) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!phBatchNotification) return Error::InvalidParameter;
    const auto port = process().handles.find<PortObject>(hBatchNotify);
    if (!port) return Error::InvalidHandle;
    if (const Status met = port->key->cluster->reach(); !met) return met;
    auto commands = next_batch(*port);
    if (!commands) return commands.error();
    const auto handle = open_handle<NotificationObject>(std::move(*commands));
    if (!handle) return handle.error();
    *phBatchNotification = static_cast<HREGBATCHNOTIFICATION>(*handle);
    return {};
  }));
}

LONG WINAPI ClusterRegBatchReadCommand(HREGBATCHNOTIFICATION hBatchNotification, CLUSTER_BATCH_COMMAND* pBatchCommand) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!pBatchCommand) return Error::InvalidParameter;
    const auto notification = process().handles.find<NotificationObject>(hBatchNotification);
    if (!notification) return Error::InvalidHandle;
    std::size_t at = notification->next;
    do {
      if (at == notification->lines.size()) return Error::NoMoreItems;
    } while (!notification->next.compare_exchange_weak(at, at + 1));
    const auto& [command, name] = notification->lines[at];
    pBatchCommand->Command = static_cast<CLUSTER_REG_COMMAND>(command.command);
    pBatchCommand->dwOptions = command.type;
    pBatchCommand->wzName = reinterpret_cast<LPCWSTR>(name.c_str());
    pBatchCommand->lpData = command.data.empty() ? nullptr : reinterpret_cast<const BYTE*>(command.data.data());
    pBatchCommand->cbData = static_cast<DWORD>(command.data.size());
    return {};
  }));
}

LONG WINAPI ClusterRegBatchCloseNotification(HREGBATCHNOTIFICATION hBatchNotification) {
  return static_cast<LONG>(guard([&]() -> Status {
    return process().handles.remove<NotificationObject>(hBatchNotification) ? Error::None : Error::InvalidHandle;
  }));
}
