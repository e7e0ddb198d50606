#include "wait.hpp"

#include <chrono>
#include <optional>
#include <thread>

#include "failure.hpp"
#include "outcomes.hpp"
#include "progress.hpp"
#include "records.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// Returns the first of the groups that is on its way; null: none is. Whatever is due happens when somebody looks.
Group first_on_its_way(HCLUSTER cluster, const std::vector<std::string>& groups) {
  for (const auto& name : groups.empty() ? names_of(cluster, Kind::Group) : groups) {
    try {
      Group group = open_group(cluster, name);
      if (is_on_its_way(group.get())) return group;
    } catch (const Failure& failed) {
      if (!groups.empty() || !has_gone(failed.code)) throw;
    }
  }
  return {};
}

std::optional<Explanation> what_is_waited_for(HCLUSTER cluster, const std::vector<std::string>& groups) {
  const Group group = groups.size() == 1 ? open_group(cluster, groups.front()) : first_on_its_way(cluster, groups);
  return group ? explanation_of(group.get(), CLUSAPI_EXPLAIN_WAIT) : std::nullopt;
}

}  // namespace

std::string what_is_on_its_way(HCLUSTER cluster, const std::vector<std::string>& groups) {
  const Group group = first_on_its_way(cluster, groups);
  if (!group) return {};
  const auto wait = explanation_of(group.get(), CLUSAPI_EXPLAIN_WAIT);
  return wait ? wait->text : "A group is still pending.";
}

void wait_until(Limit limit, const std::function<bool()>& reached) {
  constexpr milliseconds kStep{20};
  const auto end = Clock::now() + milliseconds(limit.milliseconds);
  while (!reached()) {
    if (Clock::now() >= end) {
      throw Failure{kTimeUp, "Timed out after " + std::to_string(limit.milliseconds) + " ms. The operation continues.",
                    "Use --timeout MS to wait longer."};
    }
    std::this_thread::sleep_for(kStep);
  }
}

void wait_for_groups(HCLUSTER cluster, const std::vector<std::string>& groups, Limit limit,
                     const std::function<bool()>& reached) {
  const Progress progress(groups.size() == 1 ? "Waiting for group " + groups.front() : "Waiting for the groups");
  try {
    wait_until(limit, [&] {
      const bool is_settled = !first_on_its_way(cluster, groups);
      return reached() && is_settled;
    });
  } catch (Failure& failed) {
    const auto wait = failed.status == kTimeUp ? what_is_waited_for(cluster, groups) : std::nullopt;
    if (wait) failed.text += " " + one_line(wait->text);
    throw;
  }
}

}  // namespace clusctl
