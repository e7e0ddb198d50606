#pragma once
// The host processes of one cluster. The resources of a node share one for each file, unless they have SeparateMonitor.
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

// It ends with its last user.
struct Process {
  failover::NodeNumber node = 0;
  std::string file{};
  bool is_separate = false;
  bool is_killed = false;
  std::unique_ptr<host::Host> host{};

  // Returns why it is gone. The host is asked, because its answers come before its listener hears of the end.
  std::optional<std::string> end() const { return is_killed ? "Its node went down." : host->end(); }
};

class Hosts {
 public:
  // Called in the supervisor's thread.
  struct Listener {
    std::function<void(const Process&, const std::string& resource_id, const host::Answer&)> failed;
    std::function<void()> ended;
  };

  Hosts(Dispatcher& dispatcher, Listener listener) : dispatcher_(dispatcher), listener_(std::move(listener)) {}

  // Returns a process for the type, which it starts if need be. It fails with a cause.
  Result<std::shared_ptr<Process>> find(failover::NodeNumber node, const std::string& node_name,
                                        const std::string& type, bool is_separate);

  // Returns whether the user still names the file of the process for the type. If not, it gets no further users.
  bool is_wanted(const Process& process, const std::string& type);

  // Ends the processes of a file that have no resource open; they start again when needed. Returns whether there was any.
  bool end_unused(const std::string& file);

  void kill(failover::NodeNumber node);
  void let_go(failover::NodeNumber node);  // its processes get no further users

  std::vector<std::shared_ptr<Process>> all();

 private:
  host::Listener listener_of(const std::weak_ptr<Process>& weak, const std::string& node_name);

  Dispatcher& dispatcher_;
  const Listener listener_;
  std::map<std::pair<failover::NodeNumber, std::string>, std::shared_ptr<Process>> shared_;  // by node and file
  std::vector<std::weak_ptr<Process>> started_;
};

}  // namespace clus::supervisor
