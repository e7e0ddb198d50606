#pragma once
// Whether a machine still belongs to its site. It may have been taken out while it was off, or the site may have been
// replaced by a restore or a recovery. The daemons of the other machines know.
#include <optional>
#include <string>
#include <vector>

#include "node/host/settings.hpp"

namespace clus::node {

// What answers at the address of a machine: a daemon of any site that has the same key.
struct Sighting {
  Machine machine{};
  Roster site{};
};

// Asks all at once, and leaves out those that do not answer within a second and a half.
std::vector<Sighting> ask_around(const std::vector<Machine>& machines, const Tls& tls);

std::vector<Machine> other_machines(const Settings& settings);

struct Dismissal {
  std::string machine_id{};
  bool is_replaced = false;  // the whole site
  std::string reason{};      // with the remedy
};

Dismissal taken_out(const Settings& settings, const Roster& site);

// A daemon may have an old roster. So its word that the machine was taken out counts only when a majority confirms it.
std::optional<Dismissal> judge_standing(const Settings& settings, const std::vector<Sighting>& sightings,
                                        const Tls& tls);

Path dismissal_file(const Files& files);
void remember_dismissal(const Files& files, const Dismissal& found);
std::optional<Dismissal> find_dismissal(const Files& files, const Settings& settings);

// Returns the reason that this machine remembers. Empty: there is none, or this user may not read it.
std::string dismissal(const Files& files);

// Returns whether this machine is to run a member of etcd now. `clusnode vote` changes that while the daemon runs.
bool has_vote(const Files& files, const Settings& settings);

// Returns whether a `clusnode vote` was killed: the site may count on a member that nobody starts.
// Not for a process that holds the lock of commands.
bool is_vote_unfinished(const Files& files);
inline constexpr char kUnfinishedVote[] =
    "A vote of this machine did not finish, so its etcd is not running. \"clusnode vote\" on it resumes the change, "
    "and \"clusnode vote --give-up\" cancels it.";

}  // namespace clus::node
