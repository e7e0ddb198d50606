#include "node/site/status.hpp"

#include <algorithm>
#include <ctime>

#include "base/text.hpp"
#include "net/http_connection.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"

namespace clus::node {
namespace {

std::string time_text(Millis time_ms) {
  const std::time_t seconds = time_ms / 1'000;
  std::tm parts{};
  char text[32];
  if (::gmtime_r(&seconds, &parts) == nullptr) return "-";
  return {text, std::strftime(text, sizeof text, "%F %T UTC", &parts)};
}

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

}  // namespace

SiteStatus ask_status(const Files& files) {
  constexpr std::chrono::seconds kLimit{15};
  const net::Address daemon{.socket = files.socket()};
  if (net::HttpConnection(daemon).connect(net::Clock::now() + kLimit).error() == Error::HostNodeNotAvailable)
    throw Refusal(exists(files.configuration())
                      ? "The daemon of this machine does not run. \"clusnode start\" starts it. Its log: " +
                            files.log().string()
                      : kInNoSite);
  return ask_json(daemon, kStatusTarget, nlohmann::json::object(), kLimit);
}

std::string status_text(const SiteStatus& status) {
  std::size_t voters = 0, up = 0;
  std::vector<std::vector<std::string>> rows = {
      {"Machine", "Address", "Vote", "etcd", "Daemon", "Since", "Revision", "Version", "Cluster"}};
  for (const MachineStatus& each : status.machines) {
    voters += each.votes;
    up += each.votes && each.member != "down";
    rows.push_back({each.name, each.address, each.votes ? "yes" : "no", each.member, each.daemon,
                    time_text(each.since_ms), each.revision == 0 ? "-" : std::to_string(each.revision),
                    or_dash(each.version), or_dash(each.cluster)});
  }
  const std::size_t needed = voters / 2 + 1;
  const std::string outlook = !status.majority ? "there is NO MAJORITY, and calls fail with 1722"
                              : up > needed    ? std::to_string(up - needed) + " may fail"
                                               : "none may fail";
  return table_text(
             {{"Site", status.site + ", as " + status.seen_from + " sees it"},
              {"Voters", std::to_string(up) + " of " + std::to_string(voters) + " up, " + std::to_string(needed) +
                             " needed: " + outlook},
              {"Leader", (status.leader.empty() ? "none" : status.leader) + " since " + time_text(status.since_ms)},
              {"Keeper", status.keeper.empty() ? "none" : status.keeper}}) +
         '\n' + table_text(rows);
}

}  // namespace clus::node
