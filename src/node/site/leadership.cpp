#include "node/site/leadership.hpp"

#include <algorithm>
#include <future>
#include <thread>

#include "membership/quorum.hpp"
#include "node/site/etcd_admin.hpp"

namespace clus::node {
namespace {

constexpr std::chrono::milliseconds kSlowAnswer{200}, kQuickAnswer{100};

using Statuses = std::vector<std::future<std::optional<MemberStatus>>>;

template <class Question>
Statuses ask_all(const std::vector<net::Address>& members, const Question& question) {
  Statuses statuses;
  for (const net::Address& each : members) statuses.push_back(std::async(std::launch::async, question, each));
  return statuses;
}

// The first answer may have needed a handshake. The gap between the limits keeps equal members from taking turns.
std::optional<MemberStatus> prompt_status(const net::Address& member, net::KeptConnections& kept) {
  const auto status = member_status(member, &kept, 2 * kSlowAnswer);
  return status ? member_status(member, &kept, status->leads ? kSlowAnswer : kQuickAnswer) : std::nullopt;
}

}  // namespace

void resign_leadership(const std::vector<net::Address>& members) {
  const auto own = member_status(members.front());
  if (!own || !own->leads) return;
  const auto if_working = [](const net::Address& each) { return keeps_up(each) ? member_status(each) : std::nullopt; };
  for (auto& asked : ask_all({members.begin() + 1, members.end()}, if_working)) {
    const auto other = asked.get();
    if (other && !other->is_learner && transfer_leadership(members.front(), other->id, std::chrono::seconds(1))) return;
  }
}

std::optional<SlowLeader> find_slow_leader(const std::vector<net::Address>& members, net::KeptConnections& kept) {
  if (keeps_up(members.front(), &kept, 2 * kSlowAnswer)) return std::nullopt;
  Statuses statuses = ask_all(members, [&](const net::Address& each) { return prompt_status(each, kept); });
  const auto own = statuses.front().get();
  if (!own || !own->has_leader || own->leads || own->is_learner) return std::nullopt;
  SlowLeader leader{.id = own->leader_id, .term = own->term, .successors = {own->id}};
  for (std::size_t i = 1; i < members.size(); ++i) {
    const auto other = statuses[i].get();
    if (!other) {
      leader.silent.push_back(members[i]);
    } else if (!other->is_learner) {
      if (other->leads || other->leader_id != leader.id || other->id < own->id) return std::nullopt;
      if (keeps_up(members[i], &kept, kSlowAnswer)) return std::nullopt;
      leader.successors.push_back(other->id);
    }
  }
  const auto voters = static_cast<std::uint32_t>(members.size());
  return leader.successors.size() >= membership::majority_of(voters) ? std::optional(leader) : std::nullopt;
}

// A leader takes no writes until its successor has confirmed the last one, but gives up after the election timeout. On a
// slow link that is too soon. A request for another successor restarts that time, so the requests alternate.
bool replace_leader(const SlowLeader& leader, const net::Address& own) {
  constexpr std::size_t kRequests = 5;
  constexpr std::chrono::milliseconds kBetweenRequests{300}, kForRequest{6'000};
  const auto is_replaced = [&] {
    const auto status = member_status(own);
    return status && status->has_leader && status->leader_id != leader.id;
  };
  std::vector<std::future<bool>> requests;
  for (std::size_t i = 0; i < kRequests && !is_replaced(); ++i) {
    const std::string& successor = leader.successors[i % leader.successors.size()];
    for (const net::Address& member : leader.silent)
      requests.push_back(std::async(std::launch::async, transfer_leadership, member, successor, kForRequest));
    std::this_thread::sleep_for(kBetweenRequests);
  }
  requests.clear();
  return is_replaced();
}

}  // namespace clus::node
