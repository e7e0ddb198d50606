#include "notify/registrations.hpp"

#include <algorithm>

#include "base/cause.hpp"

namespace clus::notify {
namespace {

std::uintptr_t address_of(const void* handle) { return reinterpret_cast<std::uintptr_t>(handle); }

}  // namespace

Status check_registrations(std::size_t count) {
  if (count <= kMostRegistrations) return {};
  return cause::keep(Error::NoSystemResources,
                     "A notification port takes at most " + std::to_string(kMostRegistrations) +
                         " registrations. Those of closed handles count until the port is read. Read the port, use "
                         "another one, or register the cluster's handle for all objects of a type.");
}

void Registrations::add(Registration registration) {
  const auto [entry, is_new] = all_.try_emplace(std::move(registration), ++added_);
  if (!is_new) return;
  const auto& [kept, number] = *entry;
  try {
    if (wants_objects(kept)) by_object_.try_emplace({kept.object, number}, entry);
    if (wants_registry(kept)) by_key_.try_emplace({kept.key, number}, entry);
    if (kept.handle != nullptr) by_handle_.try_emplace({address_of(kept.handle), number}, entry);
  } catch (...) {
    remove(entry);
    throw;
  }
}

void Registrations::remove(Entry entry) {
  const auto& [kept, number] = *entry;
  by_object_.erase({kept.object, number});
  by_key_.erase({kept.key, number});
  by_handle_.erase({address_of(kept.handle), number});
  all_.erase(entry);
}

bool Registrations::precedes(const All::value_type& entry, store::Revision revision) const {
  return entry.first.since < revision || entry.second <= replaced_at_;
}

void Registrations::remove_of(const void* handle) {
  auto next = by_handle_.lower_bound({address_of(handle), 0});
  while (next != by_handle_.end() && next->first.first == address_of(handle)) remove((next++)->second);
}

void Registrations::remove_ended_by(const Event& event, store::Revision revision) {
  if (event.change != change::kNodeDeleted) return;
  for (auto next = all_.cbegin(); next != all_.cend();) {
    const auto entry = next++;
    if (precedes(*entry, revision) && ends_with(entry->first, event)) remove(entry);
  }
}

std::vector<std::uintptr_t> Registrations::keys_for(Version version, const Event& event,
                                                    store::Revision revision) const {
  std::vector<std::pair<std::uint64_t, std::uintptr_t>> found;
  const bool of_registry = event.type == ObjectType::Registry;
  const auto& index = of_registry ? by_key_ : by_object_;
  const auto gather = [&](std::string_view text) {
    for (auto each = index.lower_bound({text, 0}); each != index.end() && each->first.first == text; ++each) {
      const auto& [kept, number] = *each->second;
      if (precedes(*each->second, revision) && wants(version, kept, event)) found.emplace_back(number, kept.notify_key);
    }
  };
  const std::string_view subject = of_registry ? event.key : event.subject;
  gather({});
  if (!subject.empty()) gather(subject);
  if (of_registry)
    for (auto end = subject.find('\\', 1); end != std::string_view::npos; end = subject.find('\\', end + 1))
      gather(subject.substr(0, end));
  std::sort(found.begin(), found.end());
  std::vector<std::uintptr_t> keys;
  keys.reserve(found.size());
  for (const auto& [number, key] : found) keys.push_back(key);
  return keys;
}

const Registration* Registrations::first_before(store::Revision revision) const {
  const All::value_type* first = nullptr;
  for (const auto& each : all_)
    if (precedes(each, revision) && (first == nullptr || each.second < first->second)) first = &each;
  return first != nullptr ? &first->first : nullptr;
}

}  // namespace clus::notify
