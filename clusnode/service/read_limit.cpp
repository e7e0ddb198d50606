#include "service/read_limit.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "base/cause.hpp"
#include "store/rules.hpp"

namespace clus::store::remote {
namespace {

// Up to this many reads of one key in a transaction skip the slower deduplication in read_each_row_once(). The library
// often reads both a key and a prefix that contains it.
constexpr std::size_t kHarmlessOverlap = 2;

std::vector<Span> spans_read_by(const std::vector<Op>& branch) {
  std::vector<Span> spans;
  for (const Op& op : branch) {
    if (const auto* read = std::get_if<Range>(&op)) spans.push_back({read->key, read->end});
  }
  return spans;
}

// A boundary of a key range, in the order in which boundaries at the same key are sorted.
enum class Edge { EndsBefore, Begins, EndsBehind };
// Calls visit(key, edge, depth) for each boundary of the spans, in key order. `depth` is the number of spans that are
// open after that boundary.
template <class Visit>
void sweep(const std::vector<Span>& spans, const Visit& visit) {
  std::vector<std::pair<std::string_view, Edge>> edges;
  for (const Span& span : spans) {
    if (!span.contains(span.key)) continue;
    edges.emplace_back(span.key, Edge::Begins);
    if (span.single())
      edges.emplace_back(span.key, Edge::EndsBehind);
    else if (!span.unbounded())
      edges.emplace_back(span.end, Edge::EndsBefore);
  }
  std::sort(edges.begin(), edges.end());
  std::size_t depth = 0;
  for (const auto& [key, edge] : edges) visit(key, edge, edge == Edge::Begins ? ++depth : --depth);
}

bool overlap_more_than(std::size_t most, const std::vector<Span>& spans) {
  bool exceeds = false;
  if (spans.size() > most) sweep(spans, [&](std::string_view, Edge, std::size_t depth) { exceeds |= depth > most; });
  return exceeds;
}

// Returns a transaction that reads the union of the spans: each key once, in key order.
Txn cover_of(const std::vector<Span>& spans) {
  Txn cover;
  sweep(spans, [&](std::string_view key, Edge edge, std::size_t depth) {
    if (edge == Edge::Begins && depth == 1) cover.then.emplace_back(Range{Bytes(key), Bytes(kNoEnd)});
    if (depth == 0) std::get<Range>(cover.then.back()).end = edge == Edge::EndsBefore ? Bytes(key) : Bytes();
  });
  return cover;
}

// Returns the bytes that reading a row counts against the request's limit. Even a count-only read has a cost, to bound
// CPU time.
std::size_t cost_of(const Kv& row, bool with_key, bool with_value) {
  return sizeof row + (with_key ? row.key.size() : 0) + (with_value ? row.value.size() : 0);
}

Error answer_is_too_large() {
  return cause::keep(Error::NoSystemResources,
                     "The reads of one request may repeat at most " + std::to_string(kMostRepeatedBytes >> 20) +
                         " MiB of the site's data. Read each value once, or fewer at a time.");
}

Result<TxnResult> read_each_row_once(Store& store, const Txn& reads, const std::vector<Span>& spans) {
  auto covered = store.txn(cover_of(spans));
  if (!covered) return covered;
  std::vector<Kv> rows;
  for (Response& response : covered->responses)
    std::ranges::move(std::get<RangeResult>(response).kvs, std::back_inserter(rows));
  std::size_t allowed = kMostRepeatedBytes, spent = 0;
  for (const Kv& row : rows) allowed += cost_of(row, true, true);

  TxnResult result{.succeeded = true, .revision = covered->revision, .responses = {}};
  for (const Op& op : reads.then) {
    const auto& query = std::get<Range>(op);
    const Span span{query.key, query.end};
    Selection selection(query);
    auto row = std::ranges::lower_bound(rows, query.key, {}, &Kv::key);
    for (; row != rows.end() && span.contains(row->key) && !selection.complete(); ++row) {
      const bool is_taken = selection.take(), with_value = is_taken && selection.with_value();
      spent += cost_of(*row, is_taken, with_value);
      if (spent > allowed) return answer_is_too_large();
      if (is_taken)
        selection.add({row->key, with_value ? row->value : Bytes(), row->create_rev, row->mod_rev, row->version});
    }
    result.responses.emplace_back(std::move(selection).finish(result.revision));
  }
  return result;
}

}  // namespace

Result<TxnResult> read_within_limit(Store& store, const Txn& reads) {
  const std::vector<Span> spans = spans_read_by(reads.then);
  if (!overlap_more_than(kHarmlessOverlap, spans)) return store.txn(reads);
  if (const Status valid = check(reads); !valid) return valid.error();
  return read_each_row_once(store, reads, spans);
}

Status check_overlap(const Txn& txn) {
  std::vector<Span> guarded;
  guarded.reserve(txn.guards.size());
  for (const Guard& guard : txn.guards) guarded.push_back({guard.key, guard.end});
  if (!overlap_more_than(kMostOverlap, guarded) && !overlap_more_than(kMostOverlap, spans_read_by(txn.then)) &&
      !overlap_more_than(kMostOverlap, spans_read_by(txn.otherwise)))
    return {};
  return cause::keep(Error::NoSystemResources,
                     "A transaction with guards or changes may guard or read one key at most " +
                         std::to_string(kMostOverlap) + " times. Name each key once.");
}

}  // namespace clus::store::remote
