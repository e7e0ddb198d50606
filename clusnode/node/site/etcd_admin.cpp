#include "node/site/etcd_admin.hpp"

#include <algorithm>

#include "node/refusal.hpp"

namespace clus::node {
namespace {

using nlohmann::json;

constexpr char kRange[] = "/v3/kv/range";
json smallest_read() { return {{"key", "AA=="}}; }

std::string url_in(const json& member) { return member.at("peerURLs").at(0); }

std::optional<json> member_at(const json& members, const std::string& url) {
  const auto found =
      std::find_if(members.begin(), members.end(), [&](const json& each) { return url_in(each) == url; });
  if (found == members.end()) return std::nullopt;
  return std::make_optional<json>(*found);
}

}  // namespace

json ask_json(const net::Address& address, const std::string& target, const json& request,
              std::chrono::milliseconds limit, net::KeptConnections* kept) {
  cause::forget();
  const net::Deadline deadline = net::Clock::now() + limit;
  auto asked = kept != nullptr ? kept->ask(address, target, request.dump(), deadline)
                               : net::ask_once(address, target, request.dump(), deadline);
  if (!asked) cause::keep_default(asked.error(), "The connection to " + net::text_of(address) + " broke.");
  const net::Answer answer = must(std::move(asked));
  json body = json::parse(answer.body, nullptr, false);
  if (!body.is_object())
    throw Refusal(net::text_of(address) + " is not a clusnode or etcd endpoint. Correct the address.");
  if (answer.status != 200) throw Refusal(body.value("message", body.value("error", answer.body)));
  return body;
}

std::optional<MemberStatus> member_status(const net::Address& member, net::KeptConnections* kept,
                                          std::chrono::milliseconds limit) {
  try {
    const json status = ask_json(member, "/v3/maintenance/status", json::object(), limit, kept);
    const std::string leader = status.value("leader", "");
    return MemberStatus{.has_leader = !leader.empty(),
                        .leads = leader == status.at("header").value("member_id", "?"),
                        .is_learner = status.value("isLearner", false),
                        .is_full = status.value("errors", json()).dump().find("NOSPACE") != std::string::npos,
                        .term = status.value("raftTerm", ""),
                        .bytes = std::stoll(status.value("dbSize", "0")),
                        .applied = std::stoull(status.value("raftAppliedIndex", "0")),
                        .id = status.at("header").value("member_id", ""),
                        .leader_id = leader};
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

bool keeps_up(const net::Address& member, net::KeptConnections* kept, std::chrono::milliseconds limit) {
  try {
    ask_json(member, kRange, smallest_read(), limit, kept);
    return true;
  } catch (const Refusal&) {
    return false;
  }
}

void confirm_majority(const net::Address& member) { ask_json(member, kRange, smallest_read()); }

void defragment(const net::Address& member) {
  ask_json(member, "/v3/maintenance/defragment", json::object(), std::chrono::minutes(1));
}

void clear_full_alarms(const net::Address& member, bool of_others_too) {
  constexpr char kAlarm[] = "/v3/maintenance/alarm";
  const json status = ask_json(member, "/v3/maintenance/status");
  for (json alarm : ask_json(member, kAlarm).value("alarms", json::array())) {
    if (!of_others_too && alarm.value("memberID", "") != status.at("header").value("member_id", "")) continue;
    alarm["action"] = "DEACTIVATE";
    if (alarm.value("alarm", "") == "NOSPACE") ask_json(member, kAlarm, alarm);
  }
}

json MemberList::ask(const std::string& target, const json& request) {
  try {
    return ask_json(members_[asked_], target, request);
  } catch (const Refusal&) {
    asked_ = (asked_ + 1) % members_.size();
    throw;
  }
}

// Returns etcd's member list. A member answers from its local state, so a linearizable read first brings it up to date.
json MemberList::list() {
  ask(kRange, smallest_read());
  return ask("/v3/cluster/member/list", json::object()).at("members");
}

std::string MemberList::add_learner(const std::string& name, const std::string& url) {
  json members = list();
  if (!member_at(members, url))
    members = ask("/v3/cluster/member/add", {{"peerURLs", json::array({url})}, {"isLearner", true}}).at("members");
  std::string all = name + '=' + url;
  for (const json& member : members) {
    if (url_in(member) != url) all += ',' + member.at("ID").get<std::string>() + '=' + url_in(member);
  }
  return all;
}

std::vector<std::string> MemberList::voting() {
  std::vector<std::string> urls;
  for (const json& member : list()) {
    if (!member.value("isLearner", false)) urls.push_back(url_in(member));
  }
  return urls;
}

void MemberList::promote(const std::string& url) {
  const auto member = member_at(list(), url);
  if (!member) throw Refusal("The member was removed meanwhile.");
  if (member->value("isLearner", false)) ask("/v3/cluster/member/promote", {{"ID", member->at("ID")}});
}

void MemberList::remove(const std::string& url) {
  if (const auto member = member_at(list(), url)) ask("/v3/cluster/member/remove", {{"ID", member->at("ID")}});
}

}  // namespace clus::node
