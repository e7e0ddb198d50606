#include "store/etcd/stall_detector.hpp"

#include <algorithm>

#include "store/etcd/members.hpp"

namespace clus::store::etcd {
namespace {

constexpr std::chrono::milliseconds kToConnect{400}, kToAnswer{20};
constexpr std::chrono::seconds kForgotten{3};  // a stall check that nobody has polled for this long is discarded

bool send_read(Connection& member) {
  const auto deadline = net::Clock::now() + kToConnect;
  return member.connect(deadline) && member.post(RangeRequest{smallest_read(), 0}, deadline);
}

Result<net::Answer> answer_by_now(Connection& member) { return member.answer(net::Clock::now() + kToAnswer); }

}  // namespace

bool StallDetector::has_stalled(const net::Address& silent, const std::vector<net::Address>& all) {
  const std::unique_lock lock(mutex_, std::try_to_lock);
  if (!lock || all.size() < 2) return false;
  races_.remove_if([](const Race& each) { return net::Clock::now() - each.looked > kForgotten; });
  auto race = std::ranges::find(races_, silent, [](const Race& each) { return each.suspect.address(); });
  const bool is_new = race == races_.end();
  if (is_new) race = races_.emplace(race, silent);
  if ((is_new && !send_read(race->suspect)) || answer_by_now(race->suspect).error() != Error::WaitTimeout) {
    races_.erase(race);
    return false;
  }
  if (!race->overtaken && is_overtaken(*race, all)) race->overtaken = net::Clock::now();
  race->looked = net::Clock::now();
  return race->overtaken && race->looked - *race->overtaken >= grace_;
}

// Returns whether a member other than the suspect has answered a read. A member that rejects the read, as during an
// election, is asked again in the next call.
bool StallDetector::is_overtaken(Race& race, const std::vector<net::Address>& all) {
  for (const net::Address& member : all) {
    if (member == race.suspect.address()) continue;
    auto other = std::ranges::find(race.others, member, &Connection::address);
    const bool is_new = other == race.others.end();
    if (is_new) other = race.others.emplace(other, member);
    const Result<net::Answer> answer = !is_new || send_read(*other) ? answer_by_now(*other) : Error::Unavailable;
    if (answer && answer->status == 200) return true;
    if (answer.error() != Error::WaitTimeout) race.others.erase(other);
  }
  return false;
}

}  // namespace clus::store::etcd
