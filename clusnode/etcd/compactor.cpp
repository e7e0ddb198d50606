#include "store/etcd/compactor.hpp"

#include <algorithm>

#include "store/rules.hpp"

namespace clus::store {
namespace {

const Bytes kFirst(1, '\0');  // the smallest possible key

}  // namespace

Status Compactor::run() {
  Status done = history_.empty() ? begin() : Status{};
  if (done) done = follow();
  if (done) done = forget();
  if (!done) history_.clear();
  return done;
}

Status Compactor::begin() {
  const auto now = store_.range({.key = kFirst, .count_only = true});
  if (!now) return now.error();
  const auto first = oldest(now->revision);
  if (!first) return first.error();
  history_.assign(1, {.revision = *first});
  return {};
}

// Finds, by binary search, the oldest revision that is not compacted and is within the limit on revisions.
Result<Revision> Compactor::oldest(Revision newest) {
  Revision forgotten = std::max<Revision>(newest - kept_.revisions, 1) - 1, known = newest;
  while (known - forgotten > 1) {
    const Revision middle = forgotten + (known - forgotten) / 2;
    const auto watch = store_.follow(middle);
    const auto found = watch ? (*watch)->next(0) : watch.error();
    if (!found && found.error() != Error::InvalidData) return found.error();
    (found ? known : forgotten) = middle;
  }
  return known;
}

Status Compactor::follow() {
  const auto newest = store_.catch_up();
  if (!newest) return newest.error();
  const auto watch = store_.watch(kFirst, kFirst, history_.back().revision + 1);
  if (!watch) return watch.error();
  while (history_.back().revision < *newest) {
    const auto batch = (*watch)->next(0);
    if (!batch) return batch.error();
    history_.push_back({batch->revision, history_.back().bytes + static_cast<std::int64_t>(bytes_of(*batch))});
  }
  return {};
}

// Compacts the revisions that exceed the limits.
Status Compactor::forget() {
  const Counted newest = history_.back();
  while (newest.revision - history_.front().revision > kept_.revisions) history_.pop_front();
  // Compact up to the start of the measured history only if the local replica has trimmed itself that far; a short
  // history may just mean a freshly loaded replica. Assume trimming above half the byte limit, because it drops whole
  // revisions, which can be large.
  const bool is_large = newest.bytes - history_.front().bytes > kept_.bytes / 2;
  while (newest.bytes - history_.front().bytes > kept_.bytes) history_.pop_front();
  const Revision first = is_large ? history_.front().revision : newest.revision - kept_.revisions;
  if (first <= 1 || first == compacted_) return {};
  const Status done = store_.compact(first);
  if (done) compacted_ = first;
  return done;
}

}  // namespace clus::store
