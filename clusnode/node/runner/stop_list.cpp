#include "node/runner/stop_list.hpp"

#include <algorithm>

#include "base/log.hpp"
#include "node/refusal.hpp"
#include "runner/processes/output.hpp"

namespace clus::node {
namespace {

constexpr char kListedBoot[] = "Boot", kListedRevision[] = "Revision", kListedCluster[] = "Cluster",
               kListedGroup[] = "Group", kListedResource[] = "Resource", kListedName[] = "ResourceName",
               kListedPending[] = "PendingTimeout", kListedDeadlock[] = "DeadlockTimeout",
               kListedProviders[] = "Providers", kListedInstance[] = "Instance";

std::string encode_entry(const Leftover& entry, const std::string& boot) {
  const auto& [lock, assignment] = entry;
  model::Record record{lock.name, {}};
  record.set_text(kListedBoot, boot);
  record.set_big(kListedRevision, static_cast<std::uint64_t>(lock.revision));
  record.set_text(kListedCluster, lock.cluster_id);
  record.set_text(kListedGroup, lock.group_id);
  record.set_text(kListedResource, lock.resource_id);
  record.set_text(kListedName, assignment.name);
  record.set_big(kListedPending, static_cast<std::uint64_t>(assignment.pending_ms));
  record.set_big(kListedDeadlock, static_cast<std::uint64_t>(assignment.deadlock_ms));
  record.set_list(kListedProviders, assignment.providers);
  record.set_text(kListedInstance, lock.instance);
  return model::encode(record);
}

Leftover entry_in(const model::Record& record) {
  const runner::Lock lock{.name = record.name,
                          .cluster_id = record.text(kListedCluster),
                          .resource_id = record.text(kListedResource),
                          .lingers = true,
                          .revision = static_cast<store::Revision>(record.big(kListedRevision)),
                          .group_id = record.text(kListedGroup),
                          .notes_stops = true,
                          .instance = record.text(kListedInstance)};
  return {lock,
          {.cluster_id = lock.cluster_id,
           .resource_id = lock.resource_id,
           .group_id = lock.group_id,
           .name = record.text(kListedName),
           .pending_ms = static_cast<Millis>(record.big(kListedPending)),
           .deadlock_ms = static_cast<Millis>(record.big(kListedDeadlock)),
           .providers = record.list(kListedProviders)}};
}

}  // namespace

// Loads this boot's entries, and deletes all other files. Deleting a damaged entry is safe: its resource still has its
// lock, by which the next lease finds and stops it.
StopList::StopList(Path folder, std::string boot) : folder_(std::move(folder)), boot_(std::move(boot)) {
  std::error_code ignored;
  for (const auto& file : std::filesystem::directory_iterator(folder_, ignored)) {
    const auto record = model::decode(read_file(file).value_or(""));
    if (record && record->text(kListedBoot) == boot_ && file == file_of(record->name))
      entries_.emplace(record->name, entry_in(*record));
    else
      std::filesystem::remove(file, ignored);
  }
}

Path StopList::file_of(const std::string& lock) const { return folder_ / runner::processes::flat_name(lock); }

std::vector<Leftover> StopList::leftovers() const {
  std::vector<Leftover> all;
  all.reserve(entries_.size());
  for (const auto& [lock, entry] : entries_) all.push_back(entry);
  sort_providers_first(all);
  return all;
}

void StopList::add(const Leftover& started) {
  make_folder(folder_, 0755);
  write_file(file_of(started.lock.name), encode_entry(started, boot_), 0644);
  entries_.insert_or_assign(started.lock.name, started);
}

void StopList::remove(const std::string& lock, const std::string& resource_id) {
  const auto entry = entries_.find(lock);
  if (entry == entries_.end() || entry->second.lock.resource_id != resource_id) return;
  std::error_code ignored;
  std::filesystem::remove(file_of(lock), ignored);
  entries_.erase(entry);
}

void StopList::follow(const std::vector<model::Assignment>& assignments) try {
  for (const auto& [name, entry] : entries_) {
    const auto own = std::ranges::find(assignments, entry.lock.resource_id, &model::Assignment::resource_id);
    if (own == assignments.end()) continue;
    const Leftover current{entry.lock, *own};
    if (encode_entry(current, boot_) != encode_entry(entry, boot_)) add(current);
  }
} catch (const Refusal& refusal) {
  log::debug(refusal.what());
}

}  // namespace clus::node
