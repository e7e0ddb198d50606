#include "node/commands/majority.hpp"

#include <unistd.h>

#include <iostream>

#include "base/contains.hpp"
#include "membership/quorum.hpp"
#include "node/commands/steps.hpp"
#include "node/site/stored_voters.hpp"
#include "node/site/voters.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::node {
namespace {

// Returns the warning that the site would lose its majority without this machine. Empty if it would not, or if that is
// unknown.
std::string warning_of_stop(const Files& files) {
  try {
    const Settings settings = load_settings(files);
    if (!settings.self.votes || settings.roster.machines.size() < 2) return {};
    const std::vector<Machine> voters = settings.roster.voters();
    const std::vector<std::string> down = voters_down(settings, tls_of(files, settings));
    const std::size_t needed = membership::majority_of(static_cast<std::uint32_t>(voters.size()));
    if (voters.size() - down.size() != needed || contains(down, settings.self.name)) return {};
    return "Without " + settings.self.name + " the site loses its majority: it needs " + std::to_string(needed) +
           " of its " + std::to_string(voters.size()) +
           " voters. All its clusters then lose quorum, and their resources stop on all machines.";
  } catch (const Refusal&) {
    return {};
  }
}

}  // namespace

void confirm_loss_of_majority(const Files& files, bool is_confirmed) {
  const std::string warning = warning_of_stop(files);
  if (warning.empty()) return;
  std::cerr << "clusnode: " << warning << '\n';
  if (is_confirmed || ::isatty(STDIN_FILENO) == 0 || ::isatty(STDERR_FILENO) == 0) return;
  std::cerr << "Continue? [y/N] ";
  std::string answer;
  std::getline(std::cin, answer);
  if (answer != "y" && answer != "Y" && answer != "yes") throw Refusal("Nothing was stopped.");
}

void report_stopped_voter(const Files& files) {
  try {
    Settings settings = load_settings(files);
    if (!settings.self.votes) return;
    const Tls tls = tls_of(files, settings);
    const std::vector<std::string> down = voters_down(settings, tls);
    const auto voters = static_cast<std::uint32_t>(settings.roster.voters().size());
    if (voters - down.size() < membership::majority_of(voters)) return;
    std::erase_if(settings.roster.machines, [&](const Machine& each) { return contains(down, each.name); });
    if (contains(down, settings.self.name))
      store_as_down(*store::open_etcd(settings.members(tls)).store, settings.self.name);
  } catch (const Refusal&) {  // the daemons detect the stopped voter later anyway
  }
}

}  // namespace clus::node
