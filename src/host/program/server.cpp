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

// No such thread ever ends: Windows would cancel the input and output that the DLL has begun on it.
void Server::call(const Call& call) {
  if (idlers_.empty()) return std::thread(&Server::make_calls, this, call).detach();
  idlers_.back()->call = call;
  idlers_.back()->is_needed.notify_all();
  idlers_.pop_back();
}

void Server::make_calls(Call first) {
  Idler idler{{}, std::move(first)};
  for (;;) {
    const Call call = std::exchange(idler.call, std::nullopt).value();
    const Outcome outcome = callee_(call);
    with_monitor([&](Monitor& monitor) {
      idlers_.push_back(&idler);
      monitor.returned(call.number, outcome);
    });
    std::unique_lock lock(mutex_);
    while (!idler.call) idler.is_needed.wait(lock);
  }
}

void Server::send(const Notice& notice) { channel_.send(encode(notice)); }
bool Server::is_signalled(Event event) { return system::is_signalled(event); }
void Server::end() { system::end(); }

}  // namespace clus::host
