#pragma once
// The threads of a resource host process: one reads the parent's requests, one runs the timers, and the others call the
// DLL. They share one Monitor, which has the logic.
#include <functional>

#include "base/sync.hpp"
#include "host/channel.hpp"
#include "host/contract/monitor.hpp"
#include "host/steady.hpp"

namespace clus::host {

class Server final : private Monitor::World {
 public:
  using Callee = std::function<Outcome(const Call&)>;  // a function that executes a call in the DLL

  Server(Channel& channel, Frames frames) : channel_(channel), frames_(std::move(frames)) {}
  [[noreturn]] void serve(Callee callee, Millis deadlock_ms);

  // Runs `use` with the monitor locked, from any thread. The lock is never held during a DLL call, so the DLL's
  // callbacks cannot deadlock.
  template <class Use>
  auto with_monitor(Use use) {
    const Turn turn(*this);
    return use(*monitor_);
  }

 private:
  struct Turn {
    explicit Turn(Server& of) : server(of), lock(of.mutex_) {}
    ~Turn() {
      if (server.monitor_->next_due() < server.awaited_) server.is_due_sooner_.notify_all();
    }
    Server& server;
    std::lock_guard<Mutex> lock;
  };

  void call(const Call& call) override;
  void send(const Notice& notice) override;
  bool is_signalled(Event event) override;
  void end() override;

  void read_requests();
  void make_calls(Call first);

  // A worker thread that waits for its next DLL call.
  struct IdleWorker {
    Condition is_needed;
    std::optional<Call> call;
  };

  Channel& channel_;
  Frames frames_;
  Callee callee_;
  SteadyClock clock_;

  Mutex mutex_;
  std::optional<Monitor> monitor_;
  Condition is_due_sooner_;
  Millis awaited_ = 0;
  std::vector<IdleWorker*> idle_workers_;
};

}  // namespace clus::host
