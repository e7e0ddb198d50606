#include "runner/processes/enclosure.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "base/text.hpp"
#include "runner/processes/namespaces.hpp"
#include "runner/processes/priority.hpp"
#include "runner/processes/process_table.hpp"

namespace clus::runner::processes {

struct Enclosure::Child {
  Command command{};
  Listener listener{};
  pid_t id = 0;  // 0 until the process is forked
  Descriptor handle{}, report{};
  bool has_begun = false;
  Outcome refusal{};  // why the program could not be started
  std::optional<Ending> ending{};
};

namespace {

constexpr Ending kKilled{true, SIGKILL};
constexpr const char* kWereKilled = "The processes of the resource were killed.";

Command first_process(std::function<bool()> mount_proc) {
  return {.arguments = {"/bin/cat"}, .prepare = [mount = std::move(mount_proc)] {
            raise_process_priority(Priority::Guards);
            ::signal(SIGCHLD, SIG_IGN);
            return ::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && mount();
          }};
}

// Returns the command of the guard process for an enclosure without namespaces: a shell that waits for its input to
// close when the runner ends. It then kills the cgroup or, with `outlasts_runner`, drains the other processes' output,
// so that they do not die of SIGPIPE.
Command guarding_process(const ControlGroup* group, bool outlasts_runner) {
  constexpr const char* kKills = R"sh(printf %s "$0" >/proc/self/comm; read -r _; [ -z "$1" ] || echo 1 >"$1")sh";
  // The guard writes to the same pipe as the other processes, and so can open its reading end through /proc.
  constexpr const char* kDrains =
      R"sh(exec 3</proc/self/fd/1 >/dev/null 2>&1; printf %s "$0" >/proc/self/comm; read -r _; /bin/cat <&3)sh";
  const char* const script = group && outlasts_runner ? kDrains : kKills;
  // Other processes can see and signal the guard, so it has a name of its own and ignores signals.
  return {.arguments = {"/bin/sh", "-c", script, "clusapi-guard", group ? group->kill_file().string() : ""},
          .prepare = [last_signal = group ? SIGCONT : SIGKILL] {
            raise_process_priority(Priority::Guards);
            for (int number = 1; number < NSIG; ++number) ::signal(number, SIG_IGN);
            return ::prctl(PR_SET_PDEATHSIG, last_signal) == 0;
          }};
}

void require(bool has_worked) {
  if (!has_worked) throw std::system_error(errno, std::generic_category());
}

Failure blocked_process() {
  return {Error::Timeout,
          "A process of the resource was killed, but has not exited yet. It may be waiting for a disk or a file "
          "server: ps shows it in state D."};
}

void await_exit(const std::function<bool()>& has_exited, const std::stop_token& token) {
  while (!has_exited())
    if (!rest(20, token)) throw blocked_process();
}

std::string trace_of_process(const std::string& id) {
  return id + ' ' + status_of_process(id).value_or(ProcessStatus{}).began;
}

}  // namespace

Enclosure::~Enclosure() {
  kill();
  if (thread_.joinable()) thread_.join();
}

pid_t Enclosure::open(const std::stop_token& token) {
  require(lifeline_.open() && printed_.open_for_polling());
  require(static_cast<bool>(nothing_ = Descriptor(::open("/dev/null", O_RDONLY | O_CLOEXEC))));
  require(static_cast<bool>(bell_ = Descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))));
  {
    const std::lock_guard lock(mutex_);
    first_ =
        std::make_shared<Child>(Child{.command = has_namespaces() ? first_process(proc_mounter())
                                                                  : guarding_process(group_.get(), outlasts_runner_)});
    children_ = {first_};
    thread_ = deaf_thread([this] { serve(); });
    is_served_ = true;
  }
  await_program(*first_, token);
  return first_->id;
}

bool Enclosure::is_open() const {
  const std::lock_guard lock(mutex_);
  return is_served_ && !is_killed_ && first_->has_begun && !first_->ending;
}

std::shared_ptr<Enclosure::Child> Enclosure::start(Command command, const std::stop_token& token, Listener listener) {
  auto child = std::make_shared<Child>(Child{std::move(command), std::move(listener)});
  {
    const std::lock_guard lock(mutex_);
    if (!is_served_ || !first_->has_begun) throw Failure(kProcessAborted, kWereKilled);
    children_.push_back(child);
  }
  ::eventfd_write(*bell_, 1);
  await_program(*child, token);
  return child;
}

void Enclosure::await_program(const Child& child, const std::stop_token& token) {
  std::unique_lock lock(mutex_);
  if (!changed_.wait(lock, token, [&] { return child.has_begun || child.ending; })) {
    changed_.wait(lock, [&] { return child.id != 0 || child.ending; });
    send(child, SIGKILL, false);
    send(child, SIGKILL, true);
    throw Failure(Error::Timeout, printable(child.command.arguments.at(0)) + " did not start in time.");
  }
  if (!child.has_begun) throw Failure(child.refusal.status, child.refusal.why);
}

std::optional<Ending> Enclosure::await(const Child& child, const std::stop_token& token) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, token, [&] { return child.ending.has_value(); });
  return child.ending;
}

// Signals a child or its process group. The caller must hold mutex_, so that the child is not reaped, and its ID
// reused, meanwhile.
void Enclosure::send(const Child& child, int signal, bool to_group) {
  if (child.id != 0 && !child.ending) ::kill(to_group ? -child.id : child.id, signal);
}

void Enclosure::ask_to_end(const Child& child) {
  const std::lock_guard lock(mutex_);
  send(child, SIGTERM, false);
  send(child, SIGCONT, false);
}

void Enclosure::kill_session(const Child& child) {
  const std::lock_guard lock(mutex_);
  if (child.ending) return;
  for (const ProcessStatus& each : processes_in_session(child.id)) ::kill(-each.group, SIGKILL);
  send(child, SIGKILL, true);
}

bool Enclosure::is_session_blocked(const Child& child) {
  return std::ranges::any_of(processes_in_session(child.id), [](const auto& each) { return each.state == 'D'; });
}

void Enclosure::await_session(const Child& child, const std::stop_token& token) {
  await_exit([&] { return processes_in_session(child.id).empty(); }, token);
}

void Enclosure::kill_and_await_session(const ControlGroup& group, pid_t session, const std::stop_token& token) {
  const auto has_ended = [&] {
    bool is_empty = true;
    // Search only the cgroup, because elsewhere a later session may have reused the session ID.
    for (const std::string& id : group.process_ids()) {
      const auto status = status_of_process(id);
      if (!status || status->session != session) continue;
      ::kill(-status->group, SIGKILL);
      is_empty = false;
    }
    return is_empty;
  };
  await_exit(has_ended, token);
}

void Enclosure::kill() {
  const std::lock_guard lock(mutex_);
  kill_all();
}

// Kills all processes of the enclosure. Signals the children directly too, because one may not have joined the cgroup
// yet. The caller must hold mutex_.
void Enclosure::kill_all() {
  is_killed_ = true;
  for (const auto& child : children_) send(*child, SIGKILL, false);
  if (group_) group_->kill();
}

void Enclosure::kill_and_await(const std::stop_token& token) {
  kill();
  std::unique_lock lock(mutex_);
  if (!changed_.wait(lock, token, [this] { return !is_served_; })) throw blocked_process();
}

std::string Enclosure::trace() const {
  const std::lock_guard lock(mutex_);
  return group_ ? group_->folder().string() : trace_of_process(std::to_string(first_->id));
}

std::unique_ptr<ControlGroup> Enclosure::control_group_in(const std::string& trace) {
  return trace.starts_with('/') && ::access(trace.c_str(), F_OK) == 0 ? std::make_unique<ControlGroup>(trace) : nullptr;
}

void Enclosure::kill_and_await_traced(const std::string& trace, const std::stop_token& token) {
  if (trace.starts_with('/')) {
    const ControlGroup group(trace);
    group.kill();
    return await_exit([&] { return !group.has_processes(); }, token);
  }
  // Otherwise `trace` names process 1 of a PID namespace, which was killed with its runner. Wait for it, because it
  // exits only after all others in the namespace.
  const std::string id = trace.substr(0, trace.find(' '));
  await_exit([&] { return !status_of_process(id) || trace_of_process(id) != trace; }, token);
}

void Enclosure::serve() {
  const Outcome outcome = outcome_of([this] {
    if (has_namespaces()) enter_namespaces(host_name_);
  });
  if (outcome.status == Error::None) {
    while (serve_once()) {
    }
    while (group_ && group_->has_processes()) {
      group_->kill();
      rest(10, {});
    }
    take_output();
  }
  const std::lock_guard lock(mutex_);
  for (const auto& child : std::exchange(children_, {})) {
    child->refusal = child == first_ ? outcome : Outcome{kProcessAborted, kWereKilled};
    child->ending = kKilled;
  }
  is_served_ = false;
  changed_.notify_all();
}

// Starts new children, reaps ended ones, and waits for the next event. Returns false once all children have ended.
bool Enclosure::serve_once() {
  std::vector<pollfd> awaited{{*bell_, POLLIN, 0}, {*printed_.reader, POLLIN, 0}};
  std::vector<std::shared_ptr<Child>> ended;
  bool is_over = false;
  {
    const std::lock_guard lock(mutex_);
    for (const auto& child : children_) {
      if (child->id == 0) bear(*child);
      if (!child->ending) look_at(*child);
      if (child->ending) ended.push_back(child);
      awaited.push_back({*child->handle, POLLIN, 0});
      awaited.push_back({*child->report, POLLIN, 0});
    }
    for (const auto& child : ended) std::erase(children_, child);
    if (first_->ending) kill_all();
    is_over = first_->ending && children_.empty();
    changed_.notify_all();
  }
  for (const auto& child : ended)
    if (child->has_begun && child->listener) child->listener(*child->ending);
  if (!ended.empty()) return !is_over;

  ::poll(awaited.data(), awaited.size(), -1);
  eventfd_t rings = 0;
  ::eventfd_read(*bell_, &rings);
  take_output();
  return true;
}

void Enclosure::bear(Child& child) {
  child.refusal = outcome_of([&] {
    if (is_killed_ || first_->ending) throw Failure(kProcessAborted, kWereKilled);
    Pipe report;
    require(report.open_for_polling());
    const int usual_input = &child == first_.get() ? *lifeline_.reader : *nothing_;
    const int input = child.command.input >= 0 ? child.command.input : usual_input;
    if (group_) child.command.control_group = group_->entrance();
    child.id = launch(child.command, {input, *printed_.writer, *report.writer});
    child.report = std::move(report.reader);
    child.handle = Descriptor(::syscall(SYS_pidfd_open, child.id, 0));
    require(static_cast<bool>(child.handle));
  });
  if (child.refusal.status == Error::None) return;
  send(child, SIGKILL, false);
  if (child.id != 0) ::waitpid(child.id, nullptr, 0);
  child.ending = kKilled;
}

void Enclosure::look_at(Child& child) {
  int status = SIGKILL;
  const bool has_ended = ::waitpid(child.id, &status, WNOHANG) != 0;
  if (child.report) {
    SpawnFailure mishap;
    // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the pipe is opened for polling
    const ssize_t size = ::read(*child.report, &mishap, sizeof mishap);
    if (size > 0) {
      const Failure failure = explain(child.command, mishap);
      child.refusal = {failure.status, failure.what()};
    }
    if (size >= 0 || has_ended) {
      child.has_begun = size <= 0;
      child.report = {};
    }
  }
  if (!has_ended) return;
  take_output();
  child.ending = WIFSIGNALED(status) ? Ending{true, WTERMSIG(status)} : Ending{false, WEXITSTATUS(status)};
}

void Enclosure::take_output() {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): read() fills it, with a whole pipe
  std::array<char, 1U << 16U> buffer;
  const ssize_t size = ::read(*printed_.reader, buffer.data(), buffer.size());
  if (size > 0 && output_) output_->take({buffer.data(), static_cast<std::size_t>(size)});
}

}  // namespace clus::runner::processes
