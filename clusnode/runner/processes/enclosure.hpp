#pragma once
// An Enclosure contains the processes of one resource. In a PID namespace, the kernel kills them all when the runner
// ends, without help from any of them or from the runner.
//
//   runner --- thread of the enclosure --+-- cat       process 1 of a PID namespace, with PR_SET_PDEATHSIG
//                                        '-- commands  in that namespace, with all that they start
//
// The death signal is tied to the parent thread, so each enclosure has its own thread. Process 1 never changes its
// user, which would clear the signal, and no command starts before process 1 has requested the signal. Process 1 only
// has to exist, so SIGSTOP does no harm: it ignores SIGCHLD, and the kernel then reaps its orphans. As `cat`, it holds
// none of the runner's memory, and exits by itself if the runner ended before the signal was requested.
//
// With a cgroup instead of namespaces, the first process is a shell, which acts when the runner has ended. It either
// kills the cgroup, or leaves the processes to the next runner and discards their output. The kill is not guaranteed,
// so a cgroup only suits a resource that requires fencing.
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "runner/processes/command.hpp"
#include "runner/processes/control_group.hpp"
#include "runner/processes/output.hpp"
#include "runner/processes/posix.hpp"

namespace clus::runner::processes {

struct Ending {
  bool by_signal = false;
  int number = 0;
  std::string text() const { return ending_text(by_signal, number); }
};

// Runs and contains the processes of one resource. Methods throw on failure, also when their token is stopped.
class Enclosure {
 public:
  struct Child;
  using Listener = std::function<void(const Ending&)>;  // called on the enclosure's thread when a child has ended

  Enclosure(Output& output, std::string host_name) : output_(&output), host_name_(std::move(host_name)) {}
  // Runs the resource's processes in the cgroup `group`, which may already have some. If `group` is null, uses
  // namespaces instead, and the processes cannot outlast the runner.
  Enclosure(Output& output, std::unique_ptr<ControlGroup> group, bool outlasts_runner = false)
      : output_(&output), group_(std::move(group)), outlasts_runner_(outlasts_runner) {}
  Enclosure() = default;  // runs only a guard process that dies with the runner, without namespaces
  ~Enclosure();

  // Starts the enclosure's first process, and returns its ID. Call this once.
  pid_t open(const std::stop_token& token);
  bool is_open() const;
  bool has_namespaces() const { return output_ != nullptr && !group_; }

  // Starts a command in the enclosure, and returns once its exec has succeeded. By the time the child counts as ended,
  // all that it has printed is in the Output.
  std::shared_ptr<Child> start(Command command, const std::stop_token& token, Listener listener = {});
  // Waits for the child to end. Returns nothing if the token is stopped first.
  std::optional<Ending> await(const Child& child, const std::stop_token& token);
  void ask_to_end(const Child& child);

  // Kills the child's session: the child and all its descendants, except servers that have detached.
  void kill_session(const Child& child);
  // Returns whether a process of the child's session is in uninterruptible sleep.
  static bool is_session_blocked(const Child& child);
  static void await_session(const Child& child, const std::stop_token& token);

  // Kills those processes of a session that are in the cgroup, and waits until they have exited.
  static void kill_and_await_session(const ControlGroup& group, pid_t session, const std::stop_token& token);

  void kill();
  void kill_and_await(const std::stop_token& token);

  // Returns a line of text by which a later runner of this boot can find the enclosure's processes: the cgroup's path,
  // or the ID and start time of the first process. The enclosure must be open.
  std::string trace() const;
  // Opens the cgroup whose path trace() has recorded. Returns null if the cgroup is gone, or none was recorded.
  static std::unique_ptr<ControlGroup> control_group_in(const std::string& trace);
  static void kill_and_await_traced(const std::string& trace, const std::stop_token& token);

 private:
  void await_program(const Child& child, const std::stop_token& token);
  void send(const Child& child, int signal, bool to_group);
  void kill_all();
  void serve();
  bool serve_once();
  void bear(Child& child);
  void look_at(Child& child);
  void take_output();

  Output* const output_ = nullptr;
  const std::string host_name_;
  const std::unique_ptr<ControlGroup> group_;
  const bool outlasts_runner_ = false;
  Pipe lifeline_, printed_;
  Descriptor nothing_, bell_;

  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::shared_ptr<Child> first_;
  std::vector<std::shared_ptr<Child>> children_;  // the children that have not ended yet
  bool is_served_ = false, is_killed_ = false;
  std::jthread thread_;
};

}  // namespace clus::runner::processes
