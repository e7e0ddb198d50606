#include "store/sqlite/read_cache.hpp"

#include <algorithm>
#include <new>
#include <utility>

#include "base/visit.hpp"
#include "store/rules.hpp"

namespace clus::store {
namespace {

Span span_of(const Range& query) { return {query.key, query.end}; }

bool same(const Range& a, const Range& b) {
  return a.key == b.key && a.end == b.end && a.limit == b.limit && a.keys_only == b.keys_only &&
         a.count_only == b.count_only && a.uncounted == b.uncounted;
}

std::size_t size_of(const std::optional<Kv>& kv) { return kv ? kv->value.size() : 0; }

Kv with_key(const Bytes& key, const Kv& kv) { return {key, kv.value, kv.create_rev, kv.mod_rev, kv.version}; }

std::size_t size_of(const RangeResult& result) {
  std::size_t bytes = 0;
  for (const Kv& kv : result.kvs) bytes += kv.key.size() + kv.value.size();
  return bytes;
}

RangeResult select(const Range& query, const std::optional<Kv>& kv, Revision revision) {
  Selection selection(query);
  if (kv && selection.take())
    selection.add({query.key, selection.with_value() ? kv->value : Bytes(), kv->create_rev, kv->mod_rev, kv->version});
  return std::move(selection).finish(revision);
}

}  // namespace

void ReadCache::forget_keys() noexcept {
  bytes_ = 0;
  keys_.reset();    // even an empty map may have memory in the arena, as Microsoft's does
  room_.release();
}

void ReadCache::renew_keys() {
  forget_keys();
  keys_ = std::make_unique<Keys>(&room_);
}

void ReadCache::forget() noexcept {
  revision_ = 0;
  forget_keys();
  ranges_.clear();
}

const ReadCache::Found* ReadCache::find(const Range& query) const {
  const auto found = std::find_if(ranges_.begin(), ranges_.end(), [&](const Found& each) { return same(each.query, query); });
  return found == ranges_.end() ? nullptr : &*found;
}

std::optional<RangeResult> ReadCache::answer(const Range& query, std::uint64_t count) const {
  if (!keys_ || revision_ == 0 || count != count_) return std::nullopt;
  if (span_of(query).single()) {
    const auto known = keys_->find(query.key);
    return known == keys_->end() ? std::nullopt : std::optional(select(query, known->second, revision_));
  }
  const Found* const found = find(query);
  if (!found) return std::nullopt;
  RangeResult copy = found->result;
  copy.revision = revision_;
  return copy;
}

bool ReadCache::answer(const std::vector<Op>& reads, std::uint64_t count, TxnResult& result) const {
  if (!keys_ || revision_ == 0 || count != count_) return false;
  std::vector<Response> responses;
  responses.reserve(reads.size());
  auto next = keys_->end();        // behind the last one: keys that are asked for together are often neighbours
  for (const Op& op : reads) {
    const Range& query = std::get<Range>(op);
    if (!span_of(query).single()) {
      auto known = answer(query, count);
      if (!known) return false;
      responses.emplace_back(*std::move(known));
      continue;
    }
    if (next == keys_->end() || next->first != query.key) next = keys_->find(query.key);
    if (next == keys_->end()) return false;
    responses.emplace_back(select(query, next->second, revision_));
    ++next;
  }
  result.succeeded = true;
  result.revision = revision_;
  result.responses = std::move(responses);
  return true;
}

KnownRow ReadCache::find(const Bytes& key, Revision revision, std::uint64_t count) const {
  if (!keys_ || revision != revision_ || count != count_) return {};
  const auto known = keys_->find(key);
  if (known == keys_->end()) return {};
  return {true, known->second ? std::optional(with_key(key, *known->second)) : std::nullopt};
}

void ReadCache::keep(const std::vector<Op>& reads, const TxnResult& result, std::uint64_t count) {
  if (count < count_) return;     // of before our last transaction
  if (count != count_ || result.revision != revision_) forget();
  if (!keys_) renew_keys();
  count_ = count;
  revision_ = result.revision;
  for (std::size_t i = 0; i < reads.size(); ++i)
    keep(std::get<Range>(reads[i]), std::get<RangeResult>(result.responses[i]));
}

void ReadCache::keep(const Range& query, const RangeResult& result) {
  if (size_of(result) > kMaxAnswer) return;
  if (!span_of(query).single()) {
    if (find(query)) return;
    if (ranges_.size() == kMaxRanges) ranges_.erase(ranges_.begin());
    ranges_.push_back({query, result});
    return;
  }
  if (query.count_only || (query.keys_only && !result.kvs.empty())) return;               // not all of it
  if (bytes_ > kMaxBytes) renew_keys();
  const auto next = keys_->lower_bound(query.key);
  if (next != keys_->end() && next->first == query.key) return;
  auto kv = result.kvs.empty() ? std::nullopt : std::optional(with_key({}, result.kvs.front()));
  bytes_ += query.key.size() + size_of(kv);
  char* const key = static_cast<char*>(room_.allocate(query.key.size(), 1));
  keys_->emplace_hint(next, std::string_view(key, query.key.copy(key, query.key.size())), std::move(kv));
}

void ReadCache::follow(const std::vector<Op>& changes, Revision revision, std::uint64_t count,
                       RevisionPage::Move moved) noexcept {
  if (!keys_) return forget();
  const bool alone = revision_ + 1 == revision && count_ == count && moved.from == count;
  if (!alone || changes.size() > std::max(kMaxChanges, keys_->size())) return forget();   // less is lost than followed
  if (changes.size() > kMaxChanges) ranges_.clear();
  try {
    apply(changes, revision);
    count_ = moved.to;
    revision_ = revision;
  } catch (const std::bad_alloc&) {     // what was committed has succeeded all the same
    forget();
  }
}

void ReadCache::apply(const std::vector<Op>& changes, Revision revision) {
  // Most puts come in the order of their keys. No key that is known lies between these two.
  const Bytes* passed = nullptr;
  auto next = keys_->end();
  for (const Op& op : changes) {
    std::visit(overloaded{
        [&](const Put& put) {
          std::erase_if(ranges_, [&](const Found& found) { return span_of(found.query).contains(put.key); });
          const bool is_near = passed && *passed < put.key && (next == keys_->end() || put.key <= next->first);
          if (!is_near) next = keys_->lower_bound(put.key);
          passed = &put.key;
          if (next != keys_->end() && next->first == put.key) change(next++, put, revision);
        },
        [&](const Delete& erase) { change(erase); },
        [](const Range&) {},
    }, op);
  }
}

void ReadCache::change(Keys::iterator known, const Put& put, Revision revision) {
  std::optional<Kv>& kv = known->second;
  bytes_ -= size_of(kv);
  if (put.key.size() + put.value.size() > kMaxAnswer) {
    keys_->erase(known);
    return;
  }
  if (!kv) kv = Kv{{}, {}, revision, 0, 0};
  kv->value = put.value;
  kv->mod_rev = revision;
  ++kv->version;
  bytes_ += size_of(kv);
}

void ReadCache::change(const Delete& erase) {
  const Span span{erase.key, erase.end};
  if (!span.single()) {
    ranges_.clear();        // those that do not overlap are soon read again
  } else {
    std::erase_if(ranges_, [&](const Found& found) { return span_of(found.query).contains(erase.key); });
  }
  for (auto known = keys_->lower_bound(span.key); known != keys_->end() && span.contains(known->first); ++known) {
    bytes_ -= size_of(known->second);
    known->second.reset();
  }
}

}  // namespace clus::store
