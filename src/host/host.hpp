#pragma once
// A process of the program `clushost`, which has loaded one resource DLL (on Linux: a .so) for one node.
//
// Who does what
//   - The host keeps the contract with the DLL and has all its timers: health checks, PendingTimeout, DeadlockTimeout.
//     They run on the machine's steady clock, never on a cluster's simulated one.
//   - This class notices that the process has ended, and kills one that has stopped answering.
//   - Its user decides what is opened and online where, and restarts. The host writes nothing into the cluster.
//
// Calls
//   - No call blocks, and any thread may make it. Each `Done` is called exactly once, also if the process has ended:
//     then with kHostEnded, and before Listener::ended.
//   - Each `Done` and the listener are called by one thread of this object, one at a time, in the order of events.
//     They may call this object, but neither destroy it nor wait for another answer. The exception: a call that is made
//     after the end is answered at once, by the calling thread.
//   - The calls for one resource reach the DLL one at a time and in their order. Only terminate() overtakes. Different
//     resources do not wait for each other. Controls and checks go on while a resource is pending.
//   - Hold no transaction while you wait for an answer: the DLL calls the API.
//   - After a failure of any kind, the host has called Terminate, and that has returned, before you hear of it.
//
// Node and cluster
//   The host inherits the environment, and so the state folder or the site. It gets CLUSAPI_COMPUTER_NAME=<node>, by
//   which OpenCluster(NULL) in the DLL means this node's cluster. It opens the key for Open through the public API.
//
// The end
//   When this object or its process goes, the host terminates and closes its resources, and ends. After kGraceMs it
//   ends whatever the DLL does. Processes that the DLL has started end with the host.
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

// Returns the path of the host program for this file. That is `clushost` beside the running program, beside the library,
// or in the bin folder of the library's installation. For a DLL of the other bitness it is the one in ..\..\x86\bin or
// ..\..\x64\bin, as in the .zip. The variable CLUSAPI_HOST names another one. Fails, with a cause, if the file is
// missing, is no library for this system, or has no host.
Result<std::string> find_program(const std::string& file);

struct Launch {
  std::string program;  // from find_program()
  std::string file;     // the library. A relative path starts at the current folder, and is never searched for
  std::string cluster;  // empty: the local one
  std::string node;     // empty: this computer
  std::vector<std::string> environment{};  // further variables, as NAME=value
  std::int64_t deadlock_ms = 300'000;      // for loading, and for calls that concern no resource
  std::int64_t silence_ms = 300'000;       // after which a host that says nothing is killed; it speaks every second
  Starter starter = start_process;
};

// Each member may be empty.
struct Listener {
  // A resource that was online has failed: by a health check, its event, SignalFailure or a report.
  std::function<void(const std::string& id, const Answer&)> failed;
  // A line of LogEvent, or a warning about a broken rule. It has the names of type and resource, and is printable.
  std::function<void(const Line&)> logged;
  // The process is gone, and all its resources with it. The last call; none if kill() or the destructor ended it.
  std::function<void(const std::string& why)> ended;
  // A pending resource has reported a new checkpoint, so that its PendingTimeout begins anew.
  std::function<void(const std::string& id)> progressed{};
};

class Host {
 public:
  using Done = std::function<void(const Answer&)>;

  // Starts the process. A file that does not load shows later: every open() and type_control() fails and says why.
  static Result<std::unique_ptr<Host>> start(const Launch& launch, Listener listener);
  ~Host();  // waits for the end of the process: kGraceMs at most, and then kills it

  // Calls Startup if the type is new to this host, then Open. The resource must be visible through the API.
  // `id` is any text by which you name the resource from now on. If this fails, the id is unknown again.
  void open(const std::string& id, const Resource& resource, Done done);
  // Takes a new name and new times. It calls nothing in the DLL.
  void update(const std::string& id, const Resource& resource);
  // Terminates the resource unless it is offline, and calls Close.
  void close(const std::string& id, Done done);

  // Both are answered when the final state is reached, however long the resource is pending. Error::Timeout:
  // PendingTimeout has passed. kCancelled: terminate() or close() came first. A resource in that state already succeeds.
  void online(const std::string& id, Done done, const Hints& hints = {});
  void offline(const std::string& id, Done done, const Hints& hints = {});
  // Calls Terminate, unless that or Offline has ended the resource. It cancels earlier online() and offline().
  void terminate(const std::string& id, Done done);

  // Checks now, for a user who has timers of its own. A false LooksAlive leads to IsAlive. A failure is told here only.
  void check(const std::string& id, Check check, Done done);

  // The status is the DLL's own: 1 asks for the default, which is yours to give, and 234 comes with Answer::needed.
  // The default of GET_CHARACTERISTICS depends on Answer::can_arbitrate.
  void control(const std::string& id, const Control& control, Done done);
  void type_control(const std::string& type, const Control& control, Done done);  // calls Startup if need be

  // For a quorum resource. Error::NotQuorumCapable without these entry points. A later loss is a failure.
  void arbitrate(const std::string& id, Done done);
  void release(const std::string& id, Done done);

  // Ends the process at once, as when its node dies, and waits until it is gone. Open calls get kHostEnded.
  // Any thread may call it, also the listener.
  void kill();
  // Returns why the process is gone. It says so before the first `Done` gets kHostEnded. Nothing while it runs.
  std::optional<std::string> end() const;
  std::int64_t process_id() const;

 private:
  struct Parts;
  explicit Host(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace clus::host
