#pragma once
// Host controls a resource host (RHS): a `clushost` process that has loaded one resource DLL (on Linux, a .so) for one
// node.
//
// Responsibilities
//   - The host process calls the DLL as the Resource API specifies, and runs the timers for health checks,
//     PendingTimeout and DeadlockTimeout. The timers use the machine's steady clock, never a simulated clock.
//   - The Host class detects that the process has exited, and kills a process that stops responding.
//   - The caller decides which resources are open and online on which node, and restarts failed resources. The host
//     process writes no resource state to the cluster.
//
// Requests
//   - No request blocks, and any thread may make one. Each `Done` callback is called exactly once. If the process has
//     exited, the callback gets kHostEnded, before Listener::ended is called.
//   - One thread of the Host calls all `Done` and Listener callbacks, in the order of events. A callback may make
//     requests, but must not destroy the Host or wait for another answer. Exception: a request made after the process
//     has exited is answered immediately, on the calling thread.
//   - The requests for one resource reach the DLL one at a time and in order, except that terminate() goes first, and
//     that only online() and offline() wait for a pending Online or Offline. Resources do not wait for each other.
//   - Do not hold a transaction while waiting for an answer, because the DLL calls the cluster API.
//   - When a resource fails, the failure is reported only after the DLL's Terminate has returned.
//
// Node and cluster
//   With the default starter, the host process inherits the environment, and so uses the same state folder or site.
//   If Launch names a node, CLUSAPI_COMPUTER_NAME is set, so that OpenCluster(NULL) in the DLL opens that node's
//   cluster. The resource key that Open receives is opened through the public API.
//
// Shutdown
//   When the Host is destroyed or its owning process exits, the host process terminates and closes its resources, and
//   exits. After kGraceMs it exits regardless of the DLL. Its process group or job object ends with it.
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "host/process.hpp"
#include "host/terms.hpp"

namespace clus::host {

// Returns the path of the `clushost` program that can load the resource DLL `file`. Searches beside the running
// program, beside the library, and on Linux in the bin folder of the library's installation. For a DLL of the other
// bitness, searches ..\..\x86\bin or ..\..\x64\bin, as in the .zip. The variable CLUSAPI_HOST overrides the search.
// Fails with an error message if the DLL is missing or is not a library for this system, or if no host program is
// found.
Result<std::string> find_program(const std::string& file);

struct Launch {
  std::string program;                     // path of clushost, from find_program()
  std::string file;                        // path of the resource DLL, absolute or relative to the current folder
  std::string cluster;                     // cluster name; empty for the local cluster
  std::string node;                        // node name; empty for this computer
  std::vector<std::string> environment{};  // additional environment variables, as NAME=value
  std::int64_t deadlock_ms = 300'000;      // timeout for loading the DLL, Startup and resource type controls
  std::int64_t silence_ms = 300'000;       // a host that misses its heartbeats (one per second) this long is killed
  Starter starter = start_process;
};

// Callbacks for the events of a resource host. Each callback is optional.
struct Listener {
  // Called when an online resource fails: by a health check, its event handle, SignalFailure or a
  // status report.
  std::function<void(const std::string& id, const Answer&)> failed;
  // Called when the DLL logs a line with LogEvent, or when the host warns that the DLL broke a rule. The text names the
  // resource concerned, if any.
  std::function<void(const Line&)> logged;
  // Called last, when the host process has exited and its resources are lost. Not called if kill() or the destructor
  // ended the process.
  std::function<void(const std::string& why)> ended;
  // Called when a pending resource reports a new checkpoint, which restarts its PendingTimeout.
  std::function<void(const std::string& id)> progressed{};
};

class Host {
 public:
  using Done = std::function<void(const Answer&)>;

  // Starts the host process. If the DLL does not load, this still succeeds, and every open() and type_control() fails
  // with the reason.
  static Result<std::unique_ptr<Host>> start(const Launch& launch, Listener listener);
  ~Host();  // asks the host to exit, waits up to kGraceMs, then kills the process

  // Calls the DLL's Startup if the resource type is new to this host, then Open. The resource must be visible through
  // the cluster API. `id` is any string, and identifies the resource in later calls. A failed open releases the id.
  void open(const std::string& id, const Resource& resource, Done done);
  // Updates the name, poll intervals and timeouts of an open resource, without calling the DLL.
  void update(const std::string& id, const Resource& resource);
  // Terminates the resource unless it is offline, and calls Close.
  void close(const std::string& id, Done done);

  // online() and offline() bring a resource to that state, and then call `done`. The DLL is not called if the resource
  // is already in that state. They fail with Error::Timeout if the DLL reports no progress for PendingTimeout, and
  // with kCancelled if terminate() or close() interrupts.
  void online(const std::string& id, Done done, const Hints& hints = {});
  void offline(const std::string& id, Done done, const Hints& hints = {});
  // Cancels earlier online() and offline() requests, and calls Terminate unless Offline or Terminate has already
  // stopped the resource.
  void terminate(const std::string& id, Done done);

  // Runs a health check now, for callers with their own timers. If LooksAlive returns FALSE, IsAlive follows. A failure
  // is reported only to `done`, not to the listener.
  void check(const std::string& id, Check check, Done done);

  // Sends a control code to a resource, and passes the DLL's status to `done`. After ERROR_INVALID_FUNCTION, the caller
  // must do the default handling. After ERROR_MORE_DATA, Answer::needed has the required size.
  void control(const std::string& id, const Control& control, Done done);
  // Sends a control code to a resource type, calling the DLL's Startup first if necessary.
  void type_control(const std::string& type, const Control& control, Done done);

  // Kills the host process, as if its node had died, and waits until the process is gone. Outstanding requests fail
  // with kHostEnded. Any thread may call this, including from a listener callback.
  void kill();
  // Returns why the host process ended, or nullopt while it runs. Already set when a request fails with kHostEnded.
  std::optional<std::string> end() const;
  std::int64_t process_id() const;

 private:
  struct Parts;
  explicit Host(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace clus::host
