#pragma once
// The processes of one resource. In namespaces, the kernel kills them when the runner ends, whatever they and it do.
//
//   runner --- thread of the enclosure --+-- cat       process 1 of a PID namespace, with PR_SET_PDEATHSIG
//                                        '-- commands  in that namespace, with all that they start
//
// The signal goes by the parent thread, so the enclosure has a thread of its own. Process 1 never changes its user,
// which would clear the signal, and no command starts before it has asked for the signal. It has no work but to exist,
// so it may be stopped: the kernel reaps the orphans of a process that ignores SIGCHLD. As `cat`, it holds none of the
// runner's memory, and ends by itself if the runner has ended before it could ask.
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

// Methods throw a Failure, also when their token is stopped.
class Enclosure {
 public:
  struct Child;
  using Listener = std::function<void(const Ending&)>;  // is called by the thread of the enclosure

  Enclosure(Output& output, std::string host_name) : output_(&output), host_name_(std::move(host_name)) {}
  // Without a group the enclosure has namespaces, and cannot outlast the runner. A group may have processes already.
  Enclosure(Output& output, std::unique_ptr<ControlGroup> group, bool outlasts_runner = false)
      : output_(&output), group_(std::move(group)), outlasts_runner_(outlasts_runner) {}
  Enclosure() = default;  // for the first process alone, without namespaces
  ~Enclosure();

  pid_t open(const std::stop_token& token);  // once; returns the first process
  bool is_open() const;

  // Returns when the program has begun. All that it has printed is in the output when it counts as ended.
  std::shared_ptr<Child> start(Command command, const std::stop_token& token, Listener listener = {});
  std::optional<Ending> await(const Child& child, const std::stop_token& token);  // nothing: the token is stopped
  void ask_to_end(const Child& child);

  // A child leads a session, which has all its descendants except the servers that have detached.
  void kill_session(const Child& child);
  static bool is_session_blocked(const Child& child);  // one of its processes is in uninterruptible sleep
  static void await_session(const Child& child, const std::stop_token& token);

  // Kills the processes of a session that are in the cgroup, and returns when they have exited.
  static void kill_and_await_session(const ControlGroup& group, pid_t session, const std::stop_token& token);

  void kill();
  void kill_and_await(const std::stop_token& token);

  // Returns a line by which another runner of this boot finds the processes of an open enclosure.
  std::string trace() const;
  static std::unique_ptr<ControlGroup> control_group_in(const std::string& trace);  // null: it names none that exists
  static void kill_and_await_traced(const std::string& trace, const std::stop_token& token);

 private:
  void await_program(const Child& child, const std::stop_token& token);
  void send(const Child& child, int signal, bool to_group);
  bool has_namespaces() const { return output_ != nullptr && !group_; }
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
  std::vector<std::shared_ptr<Child>> children_;  // that have not ended
  bool is_served_ = false, is_killed_ = false;
  std::jthread thread_;
};

}  // namespace clus::runner::processes
