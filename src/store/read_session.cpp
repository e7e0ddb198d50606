#include "store/read_session.hpp"

#include <algorithm>
#include <utility>

#include "store/rules.hpp"

namespace clus::store {

Status ReadSession::rewind(const Range& query, RangeResult& found) {
  if (found.revision < revision_) return Error::InvalidData;
  if (!store_.has_local_log()) {
    auto earlier = store_.range(query, revision_);
    if (!earlier) return earlier.error();
    found = *std::move(earlier);
    return {};
  }
  if (const Status followed = follow(found.revision); !followed) return followed;
  if (!has_changed(query)) {
    found.revision = revision_;
    return {};
  }
  if (found.more || query.count_only) {  // A truncated or count-only result cannot be rewound, so read the whole range.
    auto all = store_.range({.key = query.key, .end = query.end, .keys_only = query.keys_only || query.count_only});
    if (const Status followed = all ? follow(all->revision) : all.error(); !followed) return followed;
    found = *std::move(all);
  }
  found = undo(query, std::move(found.kvs));
  return {};
}

// Reads the change log up to revision `newest`, and saves each changed key's old value in `earlier_`. The limit keeps a
// busy writer from prolonging the call. A replica's log may end earlier, because it omits some keys.
Status ReadSession::follow(Revision newest) {
  if (newest > followed_ && !changes_) {
    auto watch = store_.watch(Bytes(1, '\0'), Bytes(kNoEnd), revision_ + 1);
    if (!watch) return watch.error();
    changes_ = *std::move(watch);
  }
  while (followed_ < newest) {
    auto batch = changes_->next(0);
    if (batch.error() == Error::WaitTimeout) break;
    if (!batch) return batch.error();
    for (Event& event : batch->events) earlier_.try_emplace(std::move(event.kv.key), std::move(event.before));
    followed_ = batch->revision;
  }
  followed_ = std::max(followed_, newest);
  return {};
}

bool ReadSession::has_changed(const Range& query) const {
  const auto first = earlier_.lower_bound(query.key);
  return first != earlier_.end() && Span{query.key, query.end}.contains(first->first);
}

// Returns the result of `query` at the session's revision. `rows` must be all current rows of the range, sorted by key.
RangeResult ReadSession::undo(const Range& query, std::vector<Kv> rows) const {
  const Span span{query.key, query.end};
  Selection selection(query);
  const auto select = [&selection](Kv row) {
    if (selection.complete() || !selection.take()) return;
    if (!selection.with_value()) row.value.clear();
    selection.add(std::move(row));
  };
  auto row = rows.begin();
  for (auto changed = earlier_.lower_bound(query.key); changed != earlier_.end() && span.contains(changed->first);
       ++changed) {
    const auto& [key, earlier] = *changed;
    for (; row != rows.end() && row->key <= key; ++row)
      if (row->key != key) select(std::move(*row));
    if (earlier) select(*earlier);
  }
  for (; row != rows.end(); ++row) select(std::move(*row));
  return std::move(selection).finish(revision_);
}

}  // namespace clus::store
