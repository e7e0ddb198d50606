#pragma once
// Manages the resource host processes of one cluster. A node has one process per DLL, plus one for each resource with
// SeparateMonitor.
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "failover/place.hpp"
#include "supervisor/dispatcher.hpp"

namespace clus::supervisor {

// A resource host process. The process ends when the last shared_ptr to this object is released.
struct Process {
  failover::NodeNumber node = 0;
  std::string file{};
  bool is_separate = false;
  bool is_killed = false;
  std::unique_ptr<host::Host> host{};

  // Returns why the process has ended, or nullopt while it runs. Already accurate when calls to the dead process fail,
  // which is before the `ended` callback runs.
  std::optional<std::string> end() const { return is_killed ? "Its node went down." : host->end(); }
};

class Hosts {
 public:
  // Callbacks for a failed resource and for a host process that has ended. They run in the supervisor's thread.
  struct Listener {
    std::function<void(const Process&, const std::string& resource_id, const host::Answer&)> failed;
    std::function<void()> ended;
  };

  Hosts(Dispatcher& dispatcher, Listener listener) : dispatcher_(dispatcher), listener_(std::move(listener)) {}

  // Returns a host process for the type's DLL on this node, starting one if necessary. With `is_separate`, always
  // starts a new one.
  Result<std::shared_ptr<Process>> find(failover::NodeNumber node, const std::string& node_name,
                                        const std::string& type, bool is_separate);

  // Returns whether `type` is still configured to use the DLL that the process has loaded. If not, find() no longer
  // returns that process.
  bool is_wanted(const Process& process, const std::string& type);

  // Ends this DLL's shared host processes that have no resource open; they restart on demand. Returns whether any
  // ended.
  bool end_unused(const std::string& file);

  void kill(failover::NodeNumber node);
  void let_go(failover::NodeNumber node);  // stops sharing the node's host processes; each ends with its last user

  std::vector<std::shared_ptr<Process>> all();

 private:
  host::Listener listener_of(const std::weak_ptr<Process>& weak, const std::string& node_name);

  Dispatcher& dispatcher_;
  const Listener listener_;
  // The host processes that resources share, by node and DLL path.
  std::map<std::pair<failover::NodeNumber, std::string>, std::shared_ptr<Process>> shared_;
  std::vector<std::weak_ptr<Process>> started_;
};

}  // namespace clus::supervisor
