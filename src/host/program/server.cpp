#include "host/program/server.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "host/program/system.hpp"

namespace clus::host {

void Server::serve(Callee callee, Millis deadlock_ms) {
  callee_ = std::move(callee);
  std::unique_lock lock(mutex_);
  monitor_.emplace(static_cast<Monitor::World&>(*this), clock_, deadlock_ms);
  std::thread(&Server::read_requests, this).detach();
  for (;;) {
    monitor_->advance();
    if (system::is_orphan()) monitor_->ask({Verb::Quit});
    awaited_ = monitor_->next_due();
    is_due_sooner_.wait_for(lock, std::max<Millis>(awaited_ - clock_.now(), 0));
  }
}

void Server::read_requests() {
  for (;;) {
    while (auto request = frames_.take<Request>())
      with_monitor([&](Monitor& monitor) { monitor.ask(std::move(*request)); });
    const auto bytes = frames_.is_broken() ? std::nullopt : channel_.receive(-1);
    if (!bytes) break;
    frames_.add(*bytes);
  }
  channel_.stop_sending();
  with_monitor([](Monitor& monitor) { monitor.ask({Verb::Quit}); });
}

// Hands a DLL call to an idle worker thread, or starts a new thread. Workers never exit, because Windows would cancel
// the I/O that the DLL has started on them.
void Server::call(const Call& call) {
  if (idle_workers_.empty()) return std::thread(&Server::make_calls, this, call).detach();
  idle_workers_.back()->call = call;
  idle_workers_.back()->is_needed.notify_all();
  idle_workers_.pop_back();
}

void Server::make_calls(Call first) {
  IdleWorker worker{{}, std::move(first)};
  for (;;) {
    const Call call = std::exchange(worker.call, std::nullopt).value();
    const Outcome outcome = callee_(call);
    with_monitor([&](Monitor& monitor) {
      idle_workers_.push_back(&worker);
      monitor.returned(call.number, outcome);
    });
    std::unique_lock lock(mutex_);
    while (!worker.call) worker.is_needed.wait(lock);
  }
}

void Server::send(const Notice& notice) { channel_.send(encode(notice)); }
bool Server::is_signalled(Event event) { return system::is_signalled(event); }
void Server::end() { system::end(); }

}  // namespace clus::host
