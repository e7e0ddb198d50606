#include "runner/network/floating_addresses.hpp"

#include <poll.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "base/log.hpp"
#include "runner/network/lifetime.hpp"

namespace clus::runner::network {
namespace {

constexpr Error kNetworkNotAvailable = from_win32(5035);

// The first and last pause between announcements of an address. Each pause is twice the one before.
constexpr Millis kFirstAnnounceGap_ms = 125, kLastAnnounceGap_ms = 4'000;
// Tolerated delay of the netlink call that sets an address's lifetime. After a slower call the address could outlive
// the lease, so its lifetime is set again.
constexpr Millis kSlowCall_ms = 20;
constexpr Millis kLeastGain_ms = 100;  // smallest extension of an address's lifetime that is worth a netlink call
constexpr Millis kReviewAgain_ms = 100;

// When to extend an address's lifetime while no lease renewal arrives: this long before the address expires, and this
// long before the lease ends, when a one-second lifetime last fits.
constexpr Millis kBeforeLapse_ms = 500, kLastProlongation_ms = longest_life_ms(1) + 100;

Outcome outside_subnets(const Ip& address, const Subnet& subnet) {
  return {Error::NetworkNotFound, "This machine has no address of its own in " + subnet.text() +
                                      ", so it cannot have " + address.text() +
                                      ". Give it one, or choose an address in one of its subnets."};
}

Outcome held_by_another(const Ip& address) {
  return {Error::AddressInUse,
          "Another resource has " + address.text() + " on this machine. Take that offline, or choose another address."};
}

bool is_beside(const InterfaceAddress& own, const Subnet& subnet) { return own.is_own && own.subnet() == subnet; }

std::optional<Outcome> obstacle(const Tables& tables, const Place& place) {
  const Ip& address = place.floating.address;
  const Subnet subnet = place.floating.subnet();
  const auto has = [&](const auto& fits) { return std::ranges::any_of(tables.addresses, fits); };
  if (has([&](const InterfaceAddress& one) { return one.address == address && !one.is_floating; }))
    return Outcome{Error::AddressInUse, "This machine has " + address.text() + " outside the cluster. " +
                                            "Remove it from the machine, or choose another address."};
  const Link* const link = tables.link(place.link.index);
  if (link && !link->has_carrier)
    return Outcome{kNetworkNotAvailable, "The interface " + link->name +
                                             " is down or has no carrier, so it cannot have " + address.text() +
                                             ". Set it up, and check its cable."};
  if (!link || !has([&](const InterfaceAddress& one) { return one.link == link->index && is_beside(one, subnet); }))
    return outside_subnets(address, subnet);
  return std::nullopt;
}

}  // namespace

Outcome refusal_of_kernel(const Ip& address, const std::system_error& error) {
  const bool is_denied = error.code().value() == EPERM || error.code().value() == EACCES;
  return {
      is_denied ? Error::AccessDenied : Error::GenFailure,
      "The kernel rejected an operation on the address " + address.text() + " (" + error.what() + "). " +
          (is_denied ? "Give the runner CAP_NET_ADMIN and CAP_NET_RAW." : "Check the interface with \"ip address\".")};
}

FloatingAddresses::FloatingAddresses()
    : alarm_(checked(::timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC), "timer")),
      announcer_(std::make_unique<Announcer>()) {
  netlink_.remove_all_floating();
  set_alarm();
  watcher_ = std::thread([this] { watch(); });
}

FloatingAddresses::~FloatingAddresses() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = has_work_ = true;
    set_alarm();
  }
  watcher_.join();
}

void FloatingAddresses::prolong(Millis until_ms) {
  const std::lock_guard lock(mutex_);
  until_ms_ = until_ms;
  fit_all();
  set_alarm();
}

std::map<Ip, Link> FloatingAddresses::links() {
  const std::lock_guard lock(mutex_);
  std::map<Ip, Link> all;
  for (const auto& [address, held] : held_)
    if (held.is_set) all[address] = held.place.link;
  return all;
}

std::vector<std::pair<Ip, Millis>> FloatingAddresses::take_lapses() {
  const std::lock_guard lock(mutex_);
  return std::exchange(lapses_, {});
}

std::variant<Place, Outcome> FloatingAddresses::locate(const AddressGrant& grant) {
  const Ip& address = grant.address;
  const Subnet& subnet = grant.subnet;
  const bool is_reserved =
      subnet.prefix + 1 < 8 * address.size() && (address == subnet.first || (!address.v6 && address == subnet.last()));
  if (!subnet.contains(address) || is_reserved)
    return Outcome{Error::NetworkNotFound, address.text() + " is not a host address in the network " + subnet.text() +
                                               ". Choose another address or network."};
  const std::lock_guard lock(mutex_);
  const Tables tables = netlink_.tables();
  Outcome refusal = outside_subnets(address, subnet);
  for (const InterfaceAddress& own : tables.addresses) {
    const Link* const link = tables.link(own.link);
    if (!is_beside(own, subnet) || !link || link->is_loopback) continue;
    Place place{*link, {.link = own.link, .address = address, .prefix = own.prefix, .scope = own.scope}};
    const auto why_not = obstacle(tables, place);
    if (!why_not) return place;
    refusal = *why_not;
  }
  return refusal;
}

Outcome FloatingAddresses::hold(const Place& place, const Voice& holder, const std::stop_token& token) {
  Outcome given_up{Error::Aborted, "The start of " + place.floating.address.text() + " was cancelled."};
  if (token.stop_requested()) return given_up;
  std::unique_lock lock(mutex_);
  const auto [entry, is_new] = held_.try_emplace(place.floating.address, Held{.place = place, .holder = &holder});
  if (!is_new) return held_by_another(entry->first);
  Held& held = entry->second;
  needs_review_ = true;  // the interface may have changed since locate()
  follow_news();
  fit(held);
  set_alarm();
  if (!changed_.wait(lock, token, [&] { return held.is_set || held.failure; })) fail(held, given_up);
  held.is_listening = !held.failure;
  return held.failure.value_or(Outcome{});
}

Outcome FloatingAddresses::check(const Ip& address, Check depth) {
  const std::lock_guard lock(mutex_);
  needs_review_ = needs_review_ || depth == Check::IsAlive;
  follow_news();
  set_alarm();
  const auto entry = held_.find(address);
  if (entry == held_.end()) return {Error::ResourceNotOnline, address.text() + " is not online. Bring it online."};
  return entry->second.failure.value_or(Outcome{});
}

Outcome FloatingAddresses::release(const Ip& address, const Voice& holder) {
  const std::lock_guard voices_lock(voices_mutex_);
  const std::lock_guard lock(mutex_);
  if (const auto entry = held_.find(address); entry != held_.end()) {
    if (entry->second.holder != &holder) return {};
    held_.erase(entry);
  }
  const auto is_it = [&](const InterfaceAddress& one) { return one.is_floating && one.address == address; };
  for (const InterfaceAddress& one : netlink_.addresses())
    if (is_it(one)) netlink_.remove(one);
  if (std::ranges::none_of(netlink_.addresses(), is_it)) return {};
  return {Error::GenFailure, "This machine still has " + address.text() + ". Remove it with \"ip address delete\"."};
}

void FloatingAddresses::watch() {
  for (;;) {
    std::array<pollfd, 2> sources{{{*alarm_, POLLIN, 0}, {news_.descriptor(), POLLIN, 0}}};
    ::poll(sources.data(), sources.size(), -1);
    std::unique_ptr<Announcer> used;  // destroyed outside the lock, because closing its socket is slow
    {
      const std::lock_guard lock(mutex_);
      if (is_ending_) return;
      follow_news();
      const bool is_due = std::exchange(has_work_, false) || sources[0].revents != 0;
      if (is_due) fit_all();
      used = std::move(announcer_);
      set_alarm();
    }
    tell_failures();
  }
}

void FloatingAddresses::tell_failures() {
  const std::lock_guard voices_lock(voices_mutex_);
  std::vector<std::pair<const Voice*, Outcome>> untold;
  {
    const std::lock_guard lock(mutex_);
    for (auto& [address, held] : held_)
      if (held.failure && std::exchange(held.is_listening, false)) untold.emplace_back(held.holder, *held.failure);
  }
  for (const auto& [voice, failure] : untold) voice->fails(failure);
}

void FloatingAddresses::follow_news() {
  const auto matters = [&](int link) {
    return std::ranges::any_of(held_, [&](const auto& entry) { return entry.second.place.link.index == link; });
  };
  if (!news_.take(matters) && !needs_review_) return;
  try {
    review();
    needs_review_ = false;
  } catch (const std::system_error& error) {
    if (!std::exchange(needs_review_, true))
      log::warning(std::string("The interfaces cannot be read: ") + error.what());
  }
}

// Compares the held addresses with the kernel's tables. Fails those whose interface has become unusable, and marks
// missing ones to be added again.
void FloatingAddresses::review() {
  const Tables tables = netlink_.tables();
  for (auto& [address, held] : held_) {
    if (held.failure) continue;
    const bool was_set = held.is_set;
    const auto found =
        std::ranges::find_if(tables.addresses, [&floating = held.place.floating](const InterfaceAddress& one) {
          return one.is_floating && one.link == floating.link && one.address == floating.address;
        });
    if (found == tables.addresses.end()) held.is_set = false;
    if (auto why_not = obstacle(tables, held.place)) {
      fail(held, std::move(*why_not));
      continue;
    }
    // The kernel has made the floating address the primary one of its subnet. Remove it, so that it is added again as a
    // secondary address behind the machine's own.
    if (held.is_set && !address.v6 && !found->is_secondary) withdraw(held);
    if (const Link& link = *tables.link(held.place.link.index); link.mac != held.place.link.mac) {
      held.place.link = link;
      held.announce_ms = boot_time_ms();
      held.announce_gap_ms = kFirstAnnounceGap_ms;
    }
    has_work_ = has_work_ || was_set != held.is_set;
  }
}

void FloatingAddresses::fit_all() {
  fitted_ms_ = boot_time_ms();
  for (auto& [address, held] : held_) {
    follow_news();  // apply link changes first, or the address might be added to a link that has left its subnet
    fit(held);
  }
}

// Adds the address or updates its lifetime, so that it expires by `until_ms_`, the deadline from prolong(). Removes the
// address if it would otherwise outlive that deadline.
void FloatingAddresses::fit(Held& held) try {
  while (!held.failure) {
    const Millis now_ms = boot_time_ms();
    const std::uint32_t lifetime_s = lifetime_within(until_ms_ - now_ms);
    const bool outlives = held.is_set && held.gone_ms > until_ms_ + kSlowCall_ms;
    if (lifetime_s == 0) {
      if (outlives || now_ms >= until_ms_) withdraw(held);
      break;
    }
    const Millis ends_ms = now_ms + Millis{lifetime_s} * 1'000;
    if (held.is_set && !outlives && ends_ms < held.ends_ms + kLeastGain_ms) break;
    if (held.is_set) {
      netlink_.prolong(held.place.floating, lifetime_s);
    } else {
      netlink_.add(held.place.floating, lifetime_s);
      if (held.ends_ms != 0 && now_ms >= held.ends_ms)
        lapses_.emplace_back(held.place.floating.address, now_ms - held.ends_ms);
      held.is_set = true;
      held.announce_ms = now_ms;
      held.announce_gap_ms = kFirstAnnounceGap_ms;
      changed_.notify_all();
    }
    held.ends_ms = ends_ms;
    held.gone_ms = boot_time_ms() + longest_life_ms(lifetime_s);
    if (held.gone_ms <= until_ms_ + kSlowCall_ms) break;
  }
  announce(held);
} catch (const std::system_error& error) {
  fail(held, refusal_of_kernel(held.place.floating.address, error));
}

void FloatingAddresses::announce(Held& held) {
  if (!held.announce_ms || boot_time_ms() < *held.announce_ms) return;
  held.announce_ms.reset();
  if (!held.is_set) return;
  if (!announcer_) announcer_ = std::make_unique<Announcer>();
  const Millis now_ms = boot_time_ms();
  if (now_ms < until_ms_) announcer_->announce(held.place.link, held.place.floating.address);
  if (held.announce_gap_ms <= kLastAnnounceGap_ms) held.announce_ms = now_ms + held.announce_gap_ms;
  held.announce_gap_ms *= 2;
}

void FloatingAddresses::withdraw(Held& held) {
  held.announce_ms.reset();
  if (std::exchange(held.is_set, false)) netlink_.remove(held.place.floating);
}

void FloatingAddresses::fail(Held& held, Outcome outcome) {
  held.failure = std::move(outcome);
  has_work_ = true;
  changed_.notify_all();
  try {
    withdraw(held);
  } catch (const std::system_error&) {  // the address expires by itself, and release() tries again
  }
}

void FloatingAddresses::set_alarm() {
  constexpr Millis kNever = std::numeric_limits<Millis>::max(), kAtOnce = 1;
  Millis due_ms = has_work_ || announcer_ ? kAtOnce : needs_review_ ? boot_time_ms() + kReviewAgain_ms : kNever;
  for (const auto& [address, held] : held_) {
    if (!held.is_set) continue;
    due_ms = std::min({due_ms, until_ms_, held.announce_ms.value_or(kNever)});
    for (const Millis chance_ms : {held.ends_ms - kBeforeLapse_ms, until_ms_ - kLastProlongation_ms})
      if (chance_ms > fitted_ms_) due_ms = std::min(due_ms, chance_ms);
  }
  itimerspec alarm{};
  if (due_ms != kNever) alarm.it_value = {.tv_sec = due_ms / 1'000, .tv_nsec = due_ms % 1'000 * 1'000'000};
  ::timerfd_settime(*alarm_, TFD_TIMER_ABSTIME, &alarm, nullptr);
}

}  // namespace clus::runner::network
