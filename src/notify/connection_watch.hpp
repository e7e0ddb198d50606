#pragma once
// Detects when the connection behind a notification port breaks or recovers, because a node goes down or comes back.
#include <optional>
#include <string>
#include <utility>

#include "model/cluster/connection.hpp"
#include "store/store.hpp"

namespace clus::notify {

// Follows committed changes to detect when a node that a client's connection depends on goes down or returns. Not
// thread-safe.
class ConnectionWatch {
 public:
  ConnectionWatch(model::Context context, std::string cluster_id, model::Connection connection)
      : context_(context), cluster_id_(std::move(cluster_id)), connection_(std::move(connection)) {}

  // Loads the initial state of quorum and of the connection's nodes, at `revision` or, if that is 0, at the newest.
  Status begin(store::Revision revision);

  struct News {
    // True if the connection was broken just before or after the transaction, so that the client gets none of its
    // events.
    bool is_missed = false;
    bool is_lost = false, is_reconnected = false;
  };
  News follow(const store::Batch& batch);

  // Returns whether the connection is broken, as when its server node is down or the client's node is partitioned. A
  // lost quorum alone does not count.
  bool is_refused() const;

 private:
  void take(const std::string& key, const std::optional<model::Record>& row);
  bool loses_core_owner(const store::Batch& batch) const;

  model::Context context_;
  std::string cluster_id_;
  model::Connection connection_;
  std::optional<model::NodeView> host_, server_;
  model::Serials cut_off_;
  bool has_quorum_ = true;
};

}  // namespace clus::notify
