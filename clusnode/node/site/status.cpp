#include "node/site/status.hpp"

#include <algorithm>
#include <ctime>

#include "base/text.hpp"
#include "membership/quorum.hpp"
#include "net/http_connection.hpp"
#include "node/host/last_words.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/standing.hpp"

namespace clus::node {
namespace {

constexpr char kWithoutMajority[] =
    "Bring the missing voters back. If they are permanently lost, run \"clusnode recover\" on a surviving voter.\n";

std::string or_dash(const std::string& text) { return text.empty() ? "-" : text; }

std::string table_text(const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string text;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      text += printable(row[i]) + (i + 1 == row.size() ? "\n" : std::string(widths[i] - row[i].size() + 2, ' '));
  }
  return text;
}

std::string why_no_daemon(const Files& files) {
  if (std::string reason = dismissal(files); !reason.empty()) return reason;
  if (!exists(files.configuration())) return kInNoSite;
  const std::string error = last_words(files);
  return "The daemon is not running on this machine. " +
         (error.empty() ? "\"clusnode start\" starts it." : "It ended with: " + error) +
         " Its log: " + files.log().string();
}

std::string troubles_text(const SiteStatus& status) {
  std::string text;
  for (const std::string& obstacle : status.obstacles) text += "CHANGES FAIL. " + printable(obstacle) + '\n';
  if (!status.majority) text += kWithoutMajority;
  for (const MachineStatus& each : status.machines) {
    for (const std::string& trouble : each.troubles) text += printable(each.name + ": " + trouble) + '\n';
  }
  for (const ClusterFinding& each : status.findings)
    text += printable(each.cluster + ' ' + each.status + ": " + each.text) + '\n';
  return text.empty() ? text : '\n' + text;
}

}  // namespace

std::string time_text(Millis time_ms) {
  const std::time_t seconds = time_ms / 1'000;
  std::tm parts{};
  char text[32];
  if (::gmtime_r(&seconds, &parts) == nullptr) return "-";
  return {text, std::strftime(text, sizeof text, "%F %T UTC", &parts)};
}

SiteStatus ask_status(const Files& files) {
  constexpr std::chrono::seconds kLimit{15};
  const net::Address daemon{.socket = files.socket()};
  if (net::HttpConnection(daemon).connect(net::Clock::now() + kLimit).error() == Error::HostNodeNotAvailable)
    throw Refusal(why_no_daemon(files));
  return ask_json(daemon, kStatusTarget, nlohmann::json::object(), kLimit);
}

std::string status_text(const SiteStatus& status) {
  std::size_t voters = 0, up = 0;
  std::vector<std::vector<std::string>> rows = {
      {"Machine", "Address", "Vote", "etcd", "Daemon", "Since", "Revision", "Version", "Cluster"}};
  const bool has_runners = std::ranges::any_of(
      status.machines, [](const MachineStatus& each) { return !each.runner.empty() && each.runner != "none"; });
  if (has_runners) rows.back().emplace_back("Runner");
  for (const MachineStatus& each : status.machines) {
    voters += each.votes;
    up += each.votes && each.member != "down";
    rows.push_back({each.name, each.address, each.votes ? "yes" : "no", each.member, each.daemon,
                    time_text(each.since_ms), each.revision == 0 ? "-" : std::to_string(each.revision),
                    or_dash(each.version), or_dash(each.cluster)});
    if (has_runners) rows.back().push_back(or_dash(each.runner));
  }
  const std::size_t needed = membership::majority_of(static_cast<std::uint32_t>(voters));
  const std::string outlook = !status.majority ? "there is NO MAJORITY, and calls fail with RPC_S_SERVER_UNAVAILABLE"
                              : up > needed    ? std::to_string(up - needed) + " may fail"
                                               : "none may fail";
  std::vector<std::vector<std::string>> head = {
      {"Site", status.site + ", as " + status.seen_from + " sees it"},
      {"Voters",
       std::to_string(up) + " of " + std::to_string(voters) + " up, " + std::to_string(needed) + " needed: " + outlook},
      {"Leader", (status.leader.empty() ? "none" : status.leader) + " since " + time_text(status.since_ms)},
      {"Keeper", status.keeper.empty() ? "none" : status.keeper}};
  if (status.limit_bytes != 0)
    head.push_back({"State", bytes_text(status.state_bytes) + " of " + bytes_text(status.limit_bytes)});
  return table_text(head) + '\n' + table_text(rows) + troubles_text(status);
}

}  // namespace clus::node
