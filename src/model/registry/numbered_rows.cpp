#include "model/registry/numbered_rows.hpp"

#include <algorithm>
#include <utility>

namespace clus::model {
namespace {

std::string behind(const std::string& key) { return key + '\0'; }

}  // namespace

NumberedRows::NumberedRows(std::string prefix, std::size_t page)
    : prefix_(std::move(prefix)), prefix_end_(store::prefix_end(prefix_)), page_(page) {
  begin();
}

void NumberedRows::begin() {
  watch_.reset();
  blocks_.clear();
  known_to_ = prefix_;
  all_known_ = false;
  block_ = before_ = 0;
  loaded_.reset();
}

Result<std::optional<store::Kv>> NumberedRows::at(Context context, std::size_t index, std::uint64_t version) {
  if (const auto generation = context.store.generation(); std::exchange(generation_, generation) != generation) begin();
  if (version != version_) {
    if (const Status now = catch_up(); !now) return now.error();
    version_ = version;
  }
  for (;;) {
    while (index < before_) before_ -= blocks_[--block_].rows;
    while (block_ < blocks_.size() && index >= before_ + blocks_[block_].rows) before_ += blocks_[block_++].rows;
    if (loaded_ == block_) return std::optional(rows_[index - before_]);
    if (block_ == blocks_.size() && all_known_) return std::optional<store::Kv>();
    const Status read = block_ == blocks_.size() ? discover(context) : load(context, block_);
    if (!read) return read.error();
  }
}

// The log reaches back only so far: beyond that there is nothing to go on from.
Status NumberedRows::catch_up() {
  if (!watch_) return {};
  for (;;) {
    const auto batch = watch_->next(0);
    if (!batch && batch.error() == Error::WaitTimeout) return {};
    if (!batch && batch.error() == Error::InvalidData) return begin(), Status();
    if (!batch) return batch.error();
    for (const store::Event& event : batch->events) apply(event, batch->revision);
  }
}

void NumberedRows::apply(const store::Event& event, store::Revision revision) {
  const std::string& key = event.kv.key;
  if (!all_known_ && key >= known_to_) return;
  const auto next = std::upper_bound(blocks_.begin(), blocks_.end(), key,
                                     [](const std::string& k, const Block& block) { return k < block.from; });
  const auto at = static_cast<std::size_t>(next - blocks_.begin()) - 1;     // the first one begins with the range
  Block& block = blocks_[at];
  if (revision > block.as_of) {
    const bool goes = event.type == store::Event::Type::Delete, comes = !goes && !event.before;
    const std::size_t difference = comes ? 1 : goes ? static_cast<std::size_t>(-1) : 0;
    block.rows += difference;
    if (at < block_) before_ += difference;
  }
  if (loaded_ == at && revision > rows_as_of_ && (rows_end_.empty() || key < rows_end_)) apply_to_rows(event);
}

void NumberedRows::apply_to_rows(const store::Event& event) {
  const auto at = std::lower_bound(rows_.begin(), rows_.end(), event.kv.key,
                                   [](const store::Kv& row, const std::string& key) { return row.key < key; });
  const bool there = at != rows_.end() && at->key == event.kv.key;
  if (event.type == store::Event::Type::Put) {
    if (there) *at = event.kv;
    else rows_.insert(at, event.kv);
  } else if (there) {
    rows_.erase(at);
  }
}

std::string NumberedRows::end_of(std::size_t block) const {
  if (block + 1 < blocks_.size()) return blocks_[block + 1].from;
  return all_known_ ? prefix_end_ : known_to_;
}

Result<store::RangeResult> NumberedRows::read(Context context, const std::string& from, const std::string& to,
                                              std::size_t limit) {
  return context.store.range({.key = from, .end = to, .limit = limit, .uncounted = true});
}

// The next page of what is in no block yet becomes one.
Status NumberedRows::discover(Context context) {
  auto page = read(context, known_to_, prefix_end_, page_);
  if (!page) return page.error();
  if (!watch_) {
    auto watch = context.store.watch(prefix_, prefix_end_, page->revision + 1);
    if (!watch) return watch.error();
    watch_ = std::move(*watch);
  }
  blocks_.push_back({known_to_, page->kvs.size(), page->revision});
  all_known_ = !page->more;
  if (page->more) known_to_ = behind(page->kvs.back().key);
  loaded_ = blocks_.size() - 1;
  rows_ = std::move(page->kvs);
  rows_end_.clear();
  rows_as_of_ = page->revision;
  return {};
}

// Reads the rows of a block again. One that has grown too long is cut in two.
Status NumberedRows::load(Context context, std::size_t block) {
  auto page = read(context, blocks_[block].from, end_of(block), 2 * page_);
  if (!page) return page.error();
  loaded_ = block;
  rows_ = std::move(page->kvs);
  rows_end_ = page->more ? behind(rows_.back().key) : std::string();
  rows_as_of_ = page->revision;
  if (const Status now = catch_up(); !now || loaded_ != block) return now;      // both count the same from here on
  if (rows_end_.empty()) return {};
  Block rest{rows_end_, blocks_[block].rows - rows_.size(), blocks_[block].as_of};
  blocks_[block].rows = rows_.size();
  blocks_.insert(blocks_.begin() + static_cast<std::ptrdiff_t>(block) + 1, std::move(rest));
  return {};
}

}  // namespace clus::model
