#pragma once
// Holds the registrations of one notification port. They are indexed by object, registry key and handle, so that
// dispatching an event does not scan those of other objects.
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.hpp"
#include "notify/filter.hpp"

namespace clus::notify {

inline constexpr std::size_t kMostRegistrations = 100'000;  // limit per notification port

// Fails with NoSystemResources if `count` exceeds the limit on the registrations of a notification port.
Status check_registrations(std::size_t count);

// The set of registrations of one notification port. Not thread-safe.
class Registrations {
 public:
  std::size_t size() const { return all_.size(); }
  bool has(const Registration& registration) const { return all_.contains(registration); }
  void add(Registration registration);  // does nothing if an equal registration exists

  // Makes all existing registrations match events of any revision. Call this after the store has been replaced, as by a
  // restore, because its revisions may then be lower than before.
  void forget_revisions() { replaced_at_ = added_; }

  void remove_of(const void* handle);
  void remove_ended_by(const Event& event, store::Revision revision);

  // Returns the caller-supplied notify key of each registration that matches `event` and was made before the event's
  // `revision`, oldest first.
  std::vector<std::uintptr_t> keys_for(Version version, const Event& event, store::Revision revision) const;

  // Returns the oldest registration that was made before `revision`, or null.
  const Registration* first_before(store::Revision revision) const;

 private:
  // Maps each registration to its insertion sequence number.
  using All = std::map<Registration, std::uint64_t, ByRequest>;
  using Entry = All::const_iterator;
  template <class Key>
  using Index = std::map<std::pair<Key, std::uint64_t>, Entry>;

  void remove(Entry entry);
  bool precedes(const All::value_type& entry, store::Revision revision) const;

  All all_;
  // Indexes of the registrations, by object ID and by registry path. The string views point into `all_`.
  Index<std::string_view> by_object_, by_key_;
  Index<std::uintptr_t> by_handle_;
  std::uint64_t added_ = 0;
  std::uint64_t replaced_at_ = 0;  // registrations numbered up to this predate the last restore of the store
};

}  // namespace clus::notify
