#include "node/site/voters.hpp"

#include <algorithm>
#include <future>

#include "membership/quorum.hpp"
#include "net/http_connection.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"

namespace clus::node {
namespace {

// Returns whether an etcd member answers on its peer port. A member that has had no majority since its start answers
// only there.
bool member_answers_peers(const Settings& settings, const Machine& voter, const Tls& tls) {
  const auto deadline = net::Clock::now() + std::chrono::seconds(3);
  net::HttpConnection connection(settings.address_of(voter, voter.peer_port(), tls));
  return connection.connect(deadline) && connection.get("/version", deadline) && connection.answer(deadline);
}

// Returns an etcd member's revision through its peer port. Uses etcd's corruption check, which reads the whole
// database.
std::optional<store::Revision> revision_for_peers(const Settings& settings, const Machine& voter, const Tls& tls) {
  const auto deadline = net::Clock::now() + std::chrono::seconds(30);
  net::HttpConnection connection(settings.address_of(voter, voter.peer_port(), tls));
  if (!connection.connect(net::Clock::now() + std::chrono::seconds(3)) ||
      !connection.get("/members/hashkv", deadline, "{}"))
    return std::nullopt;
  try {
    return nlohmann::json::parse(must(connection.answer(deadline)).body)
        .at("header")
        .at("revision")
        .get<store::Revision>();
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

}  // namespace

bool could_be_majority(const Settings& settings, const Tls& tls) {
  const std::vector<Machine> voters = settings.roster.voters();
  const auto running = std::ranges::count_if(voters, [&](const Machine& each) {
    return each.id == settings.self.id || member_answers_peers(settings, each, tls);
  });
  return running >= membership::majority_of(static_cast<std::uint32_t>(voters.size()));
}

std::vector<std::string> voters_down(const Settings& settings, const Tls& tls) {
  const std::vector<Machine> voters = settings.roster.voters();
  std::vector<std::future<std::optional<MemberStatus>>> asked;
  asked.reserve(voters.size());
  for (const Machine& each : voters) {
    const auto ask = [&] { return member_status(settings.address_of(each, each.client_port(), tls)); };
    asked.push_back(std::async(std::launch::async, ask));
  }
  std::vector<std::string> down;
  for (std::size_t i = 0; i < voters.size(); ++i) {
    if (!asked[i].get().value_or(MemberStatus{}).has_leader) down.push_back(voters[i].name);
  }
  return down;
}

std::optional<store::Revision> revision_at(const Settings& settings, const Machine& voter, const Tls& tls) {
  try {
    const auto status = ask_json(settings.address_of(voter, voter.client_port(), tls), "/v3/maintenance/status");
    return std::stoll(status.at("header").at("revision").get<std::string>());
  } catch (const std::exception&) {
    return revision_for_peers(settings, voter, tls);
  }
}

std::vector<std::string> require_newest(std::optional<store::Revision> own, const std::vector<Progress>& others) {
  const auto newest = std::ranges::max_element(others, {}, &Progress::revision);
  if (own && newest != others.end() && newest->revision > own)
    throw Refusal("The voter " + newest->voter +
                  " has newer changes than this one. Run \"clusnode recover\" there. If that fails, run \"clusnode "
                  "stop\" there, and repeat this command here.");
  std::vector<std::string> doubts;
  for (const Progress& each : others) {
    if (own && each.revision) continue;
    doubts.push_back("This command cannot compare the data of this machine with that of " + each.voter +
                     ", because etcd does not answer " + (own ? "there" : "here") +
                     ". Recover on the voter that was in touch with a majority last.");
  }
  return doubts;
}

}  // namespace clus::node
