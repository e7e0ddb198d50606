#include "node/daemon/alive_key.hpp"

#include <fstream>
#include <sstream>

#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/machines.hpp"
#include "node/refusal.hpp"

namespace clus::node {

std::string boot_of(const std::string& proc_folder) {
  constexpr int kFirstAfterName = 3, kStartTime = 22;  // field numbers in /proc/PID/stat; see proc(5)

  // Read the kernel's boot ID and the start time of process 1. Either stays empty if its file is unreadable.
  std::string kernel, stat, started;
  std::ifstream(proc_folder + "/sys/kernel/random/boot_id") >> kernel;
  std::getline(std::ifstream(proc_folder + "/1/stat"), stat, '\0');
  std::istringstream fields(stat.substr(stat.rfind(')') + 1));
  for (int field = kFirstAfterName; field <= kStartTime; ++field) fields >> started;
  return kernel + '/' + started;
}

AliveKey::AliveKey(Machine self, std::shared_ptr<store::etcd::Members> members, store::Store& origin)
    : self_(std::move(self)),
      key_(model::keys::alive(self_.name)),
      value_(model::encode_alive(self_.name, {self_.id, boot_of("/proc"), CLUSAPI_VERSION_TEXT})),
      members_(std::move(members)),
      origin_(origin) {}

// Recreates the heartbeat key if it is missing. Replaces an existing key only at startup; otherwise two clones of a
// machine would keep overwriting it, and each time look like a reboot.
void AliveKey::round() {
  const std::vector<store::Kv> found = must(origin_.range({.key = key_})).kvs;
  if (found.empty() || !lease_) return take(found.empty() ? 0 : found.front().mod_rev);
  if (found.front().value != value_)
    throw Refusal("Another machine holds the heartbeat key of " + self_.name +
                  ". If it is a copy of this one, run \"clusnode leave --force\" there.");
}

// Puts the heartbeat key on a new lease, provided that this machine is still in the site. A removed machine must not
// send heartbeats for a new machine with the same name.
void AliveKey::take(store::Revision replaces) {
  const store::Revision seen = must(origin_.catch_up());
  if (!must(read_roster(origin_)).has(self_)) return;
  const store::Guard same_roster{.key = kRosterKey, .cmp = store::Guard::Cmp::Lt, .number = seen + 1};
  auto lease = store::etcd::Lease::take(
      members_, {key_, value_, replaces, {same_roster}, model::keys::arrived(self_.name)}, kLeaseTime);
  if (lease.error() == Error::ObjectAlreadyExists) return;
  auto taken = must(std::move(lease));
  taken->let_run_out();
  if (lease_) log::warning("This machine's heartbeat key was lost and has been restored.");
  lease_ = std::move(taken);
  SystemRandom random;
  // If this machine's node was evicted while it was down, free the machine to join another cluster.
  must(model::release_host({origin_, random, SystemClock()}, self_.name));
}

}  // namespace clus::node
