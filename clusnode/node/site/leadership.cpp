#include "node/site/leadership.hpp"

#include <algorithm>
#include <future>
#include <thread>

#include "membership/quorum.hpp"
#include "node/host/process.hpp"
#include "node/site/etcd_admin.hpp"

namespace clus::node {
namespace {

constexpr std::chrono::milliseconds kSlowAnswer{200}, kQuickAnswer{100};

constexpr char kTransferTarget[] = "/v3/maintenance/transfer-leadership";
std::string transfer_to(const std::string& id) { return nlohmann::json{{"targetID", id}}.dump(); }

using Statuses = std::vector<std::future<std::optional<MemberStatus>>>;

template <class Question>
Statuses ask_all(const std::vector<net::Address>& members, const Question& question) {
  Statuses statuses;
  for (const net::Address& each : members) statuses.push_back(std::async(std::launch::async, question, each));
  return statuses;
}

// Returns an etcd member's status if it answers promptly. Asks twice, because the first request may need a TLS
// handshake. The leader gets more time than followers, so that equally slow members do not keep swapping the
// leadership.
std::optional<MemberStatus> prompt_status(const net::Address& member, net::KeptConnections& kept) {
  const auto status = member_status(member, &kept, 2 * kSlowAnswer);
  return status ? member_status(member, &kept, status->leads ? kSlowAnswer : kQuickAnswer) : std::nullopt;
}

using Lines = std::vector<std::unique_ptr<net::HttpConnection>>;

// Opens several connections to an etcd member in parallel, and returns the successful ones.
Lines connect_lines(const net::Address& member) {
  constexpr std::size_t kLines = 10;
  const net::Deadline deadline = net::Clock::now() + std::chrono::seconds(6);
  Lines lines(kLines);
  std::vector<std::jthread> threads;
  for (auto& line : lines) {
    line = std::make_unique<net::HttpConnection>(member);
    threads.emplace_back([&line, deadline] { (void)line->connect(deadline); });
  }
  threads.clear();
  std::erase_if(lines, [](const auto& line) { return !line->connected(); });
  return lines;
}

}  // namespace

void resign_leadership(const std::vector<net::Address>& members) {
  const auto own = member_status(members.front());
  if (!own || !own->leads) return;
  const auto if_working = [](const net::Address& each) { return keeps_up(each) ? member_status(each) : std::nullopt; };
  for (auto& asked : ask_all({members.begin() + 1, members.end()}, if_working)) {
    const auto other = asked.get();
    if (!other || other->is_learner) continue;
    const auto answer = net::ask_once(members.front(), kTransferTarget, transfer_to(other->id),
                                      net::Clock::now() + std::chrono::seconds(1));
    if (answer && answer->status == 200) return;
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

// Asks a slow etcd leader repeatedly to transfer its leadership. The leader accepts no writes until its successor has
// caught up, but gives up after the election timeout, which is too soon on a slow link. Naming another successor
// restarts that timeout, so the requests alternate. Each has its own connection, opened in advance to avoid gaps.
Handover replace_leader(const SlowLeader& leader, const std::vector<net::Address>& members,
                        net::KeptConnections& kept) {
  constexpr std::chrono::milliseconds kBetweenRequests{250};
  std::vector<std::future<Lines>> connecting;
  for (const net::Address& each : leader.silent)
    connecting.push_back(std::async(std::launch::async, connect_lines, each));
  const auto again = find_slow_leader(members, kept);
  if (!again || again->term != leader.term) return Handover::NotNeeded;
  const auto is_replaced = [&] {
    const auto status = member_status(members.front(), &kept, kQuickAnswer);
    return status && status->term != leader.term;
  };
  for (auto& each : connecting) {
    const Lines lines = each.get();
    for (std::size_t i = 0; i < lines.size() && !is_replaced(); ++i) {
      (void)lines[i]->post(kTransferTarget, {}, transfer_to(leader.successors[i % leader.successors.size()]),
                           net::Clock::now() + kBetweenRequests);
      std::this_thread::sleep_for(kBetweenRequests);
    }
    if (soon(std::chrono::seconds(lines.empty() ? 0 : 2), is_replaced)) return Handover::Done;
  }
  return Handover::Failed;
}

}  // namespace clus::node
