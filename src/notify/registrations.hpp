#pragma once
// The registrations of one port. Adding, removing and finding those of an event do not look at those of other objects.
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

inline constexpr std::size_t kMostRegistrations = 100'000;  // of a port

// NoSystemResources, with its cause, if a port cannot have so many.
Status check_registrations(std::size_t count);

// Not shared between threads.
class Registrations {
 public:
  std::size_t size() const { return all_.size(); }
  bool has(const Registration& registration) const { return all_.contains(registration); }
  void add(Registration registration);  // does nothing if it has the same already

  // The state was replaced: all present registrations precede every revision of the new one.
  void forget_revisions() { replaced_at_ = added_; }

  void remove_of(const void* handle);
  void remove_ended_by(const Event& event, store::Revision revision);

  // Returns the keys of those that are told of an event of this revision, the oldest first.
  std::vector<std::uintptr_t> keys_for(Version version, const Event& event, store::Revision revision) const;

  // Returns the oldest one that was there before this revision, or null.
  const Registration* first_before(store::Revision revision) const;

 private:
  using All = std::map<Registration, std::uint64_t, ByRequest>;  // with numbers that ascend as they come
  using Entry = All::const_iterator;
  template <class Key>
  using Index = std::map<std::pair<Key, std::uint64_t>, Entry>;

  void remove(Entry entry);
  bool precedes(const All::value_type& entry, store::Revision revision) const;

  All all_;
  Index<std::string_view> by_object_, by_key_;  // the texts are those in all_
  Index<std::uintptr_t> by_handle_;
  std::uint64_t added_ = 0;
  std::uint64_t replaced_at_ = 0;  // added_ when the state was last replaced
};

}  // namespace clus::notify
