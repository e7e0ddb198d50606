#pragma once
// Adds, maintains and removes the cluster's floating IP addresses on this machine. May be used from several threads.
//
//   - An address is in the kernel only between hold() and release(), and expires by the deadline given to prolong().
//   - One mutex covers each clock reading together with the netlink call that uses it. Nobody waits while holding it.
//   - A watcher thread follows link changes and repeats announcements. Only that thread reports failures by Voice.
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
  FloatingAddresses();  // removes the floating addresses that an earlier runner has left; may throw
  ~FloatingAddresses();

  void prolong(Millis until_ms);

  std::map<Ip, Link> links();  // returns each address that is in the kernel now, with its interface
  std::vector<std::pair<Ip, Millis>> take_lapses();

  // Returns the interface on which the address can be added, or the reason why there is none. This method and those
  // below may throw std::system_error.
  std::variant<Place, Outcome> locate(const AddressGrant& grant);

  // Adds the address to its interface, and keeps it there for the driver that `holder` identifies by its pointer.
  // Blocks until the lease has enough time left for the shortest address lifetime.
  Outcome hold(const Place& place, const Voice& holder, const std::stop_token& token);

  Outcome check(const Ip& address, Check depth);

  // Removes the address, unless another holder has it. Even if that fails, `holder` gets no more callbacks, and the
  // address's lifetime is no longer extended.
  Outcome release(const Ip& address, const Voice& holder);

 private:
  struct Held {
    Place place{};
    const Voice* holder = nullptr;
    bool is_set = false;              // the address is configured in the kernel
    Millis ends_ms = 0, gone_ms = 0;  // the earliest and the latest time at which the kernel expires the address
    std::optional<Millis> announce_ms{};
    Millis announce_gap_ms = 0;
    std::optional<Outcome> failure{};  // once set, the address stays removed until it is released
    // A failure must be reported to `holder`: its start succeeded, and none was reported yet.
    bool is_listening = false;
  };

  void watch();
  void tell_failures();

  // The caller of the methods below must hold mutex_.
  void follow_news();
  void review();
  void fit_all();
  void fit(Held& held);
  void announce(Held& held);
  void withdraw(Held& held);
  void fail(Held& held, Outcome outcome);
  void set_alarm();

  std::mutex voices_mutex_;  // held during Voice callbacks; lock it before mutex_
  std::mutex mutex_;
  std::condition_variable_any changed_;
  Netlink netlink_;
  LinkNews news_;
  const Descriptor alarm_;
  // The socket for gratuitous ARP. It is closed soon after each use, because an open packet socket delays the exit of a
  // killed runner.
  std::unique_ptr<Announcer> announcer_;
  std::map<Ip, Held> held_;
  std::vector<std::pair<Ip, Millis>> lapses_;
  Millis until_ms_ = 0;
  Millis fitted_ms_ = 0;  // when fit_all() last began updating the address lifetimes
  bool needs_review_ = false;
  bool has_work_ = false;  // the watcher thread must wake up at once
  bool is_ending_ = false;
  std::thread watcher_;
};

}  // namespace clus::runner::network
