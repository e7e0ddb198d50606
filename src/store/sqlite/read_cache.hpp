#pragma once
// What was read last of the newest state, for as long as it is true: single keys and short ranges. Whoever goes on where
// this process has written before finds what it needs without a system call.
//
// It holds for one revision, and while the count of the RevisionPage has not moved: then nothing acknowledged has changed
// the store. A transaction of this process takes it along to its own revision, unless somebody else came in between.
// It locks nothing.
#include <map>
#include <memory>
#include <memory_resource>
#include <optional>
#include <string_view>

#include "store/sqlite/revision_page.hpp"

namespace clus::store {

// A single key, as far as it is known without looking.
struct KnownRow {
  bool is_known = false;
  std::optional<Kv> kv{};          // none: there is no such key
};

class ReadCache {
 public:
  // Answers reads of the newest state. False: the count has moved, or one of the answers is not known.
  bool answer(const std::vector<Op>& reads, std::uint64_t count, TxnResult& result) const;
  std::optional<RangeResult> answer(const Range& query, std::uint64_t count) const;

  // For a writer, who has the store locked and has found it at this revision.
  KnownRow find(const Bytes& key, Revision revision, std::uint64_t count) const;

  // What has just been read. The count was this before and after.
  void keep(const std::vector<Op>& reads, const TxnResult& result, std::uint64_t count);

  // These operations have made `revision` out of the one before it. `count`: while the store was locked; `moved`: what
  // became of it then.
  void follow(const std::vector<Op>& changes, Revision revision, std::uint64_t count, RevisionPage::Move moved) noexcept;

 private:
  static constexpr std::size_t kMaxAnswer = 16 << 10;
  static constexpr std::size_t kMaxBytes = 2 << 20;                 // the rows of some hundred groups and their resources
  static constexpr std::size_t kMaxRanges = 16, kMaxChanges = 64;   // to be looked through for each other

  using Keys = std::pmr::map<std::string_view, std::optional<Kv>>;   // the key of each Kv is left empty

  struct Found {
    Range query;
    RangeResult result;
  };

  void forget_keys() noexcept;
  void renew_keys();
  void forget() noexcept;
  void apply(const std::vector<Op>& changes, Revision revision);
  const Found* find(const Range& query) const;
  void keep(const Range& query, const RangeResult& result);
  void change(Keys::iterator known, const Put& put, Revision revision);
  void change(const Delete& erase);

  std::uint64_t count_ = 0;
  Revision revision_ = 0;                                        // 0: nothing is known
  std::pmr::monotonic_buffer_resource room_;                     // of the keys and their nodes: a search finds them close together
  std::unique_ptr<Keys> keys_;                                   // null: nothing is known. No Kv: there is no such key
  std::vector<Found> ranges_;                                    // the oldest first
  std::size_t bytes_ = 0;                                        // of the keys in room_, and of the values
};

}  // namespace clus::store
