#pragma once
// The floating addresses of this machine. May be used from several threads.
//
//   - An address is in the kernel only between hold() and release(), and only with a lifetime within the hold time.
//   - One lock covers each look at the clock together with its call of the kernel. Nobody waits while holding it.
//   - A thread of its own follows the links, repeats announcements, and is the only one that uses a Voice.
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <variant>

#include "base/clock.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"
#include "runner/network/file_calls.hpp"
#include "runner/network/neighbours.hpp"
#include "runner/network/netlink.hpp"

namespace clus::runner::network {

struct Place {
  Link link{};
  InterfaceAddress floating{};
};

Outcome refusal_of_kernel(const Ip& address, const std::system_error& error);

class FloatingAddresses {
 public:
  FloatingAddresses();  // removes what an earlier runner has left. Throws
  ~FloatingAddresses();

  void prolong(Millis until_ms);

  std::map<Ip, Link> links();  // of the addresses that are in the kernel
  std::vector<std::pair<Ip, Millis>> take_lapses();

  // The rest throws std::system_error. A holder is known by its voice.

  // Returns where the address can be, or why it cannot.
  std::variant<Place, Outcome> locate(const AddressGrant& grant);

  // Returns when the address is added. That waits for a hold time that is long enough.
  Outcome hold(const Place& place, const Voice& holder, const std::stop_token& token);

  Outcome check(const Ip& address, Check depth);

  // Afterwards the voice is not used, and the address is not prolonged, even if this fails.
  Outcome release(const Ip& address, const Voice& holder);

 private:
  struct Held {
    Place place{};
    const Voice* holder = nullptr;
    bool is_set = false;              // in the kernel
    Millis ends_ms = 0, gone_ms = 0;  // the kernel removes it between these times
    std::optional<Millis> announce_ms{};
    Millis announce_gap_ms = 0;
    std::optional<Outcome> failure{};  // for good
    bool is_listening = false;         // its start has succeeded, and it has heard of no failure
  };

  void watch();
  void tell_failures();

  // These need mutex_.
  void follow_news();
  void review();
  void fit_all();
  void fit(Held& held);
  void announce(Held& held);
  void withdraw(Held& held);
  void fail(Held& held, Outcome outcome);
  void set_alarm();

  std::mutex voices_mutex_;  // taken before mutex_
  std::mutex mutex_;
  std::condition_variable_any changed_;
  Netlink netlink_;
  LinkNews news_;
  const Descriptor alarm_;
  std::unique_ptr<Announcer> announcer_;  // closed soon after each use: an open one delays the end of a killed runner
  std::map<Ip, Held> held_;
  std::vector<std::pair<Ip, Millis>> lapses_;
  Millis until_ms_ = 0;
  Millis fitted_ms_ = 0;  // when fit_all() last began
  bool needs_review_ = false;
  bool has_work_ = false;  // for the thread, at once
  bool is_ending_ = false;
  std::thread watcher_;
};

}  // namespace clus::runner::network
