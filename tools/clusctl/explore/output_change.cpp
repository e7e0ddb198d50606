#include "explore/output_change.hpp"

#include <algorithm>
#include <iterator>
#include <list>
#include <map>
#include <optional>
#include <set>

namespace clusctl::explore {
namespace {

using VaryingValues = std::vector<bool>;
using LeftRecords = std::list<OutputRecord>;

struct UsualRecord {
  OutputRecord record;
  VaryingValues varying;
  bool is_optional = false;
};

std::string key_of_value(const OutputValue& value) {
  return value.is_field ? value.name + '\n' + value.text : value.text;
}

std::string key_of_record(const OutputRecord& record, const VaryingValues& varying) {
  std::string key;
  for (std::size_t i = 0; i < varying.size(); ++i) key += (varying[i] ? "" : key_of_value(record.values[i])) + '\0';
  return key;
}

// Returns which value positions differ between the fault-free runs, merged over all output records of the same length.
std::map<std::size_t, VaryingValues> varying_by_length(const std::vector<UsualRecord>& usual) {
  std::map<std::size_t, VaryingValues> all;
  for (const UsualRecord& each : usual) {
    VaryingValues& merged = all.try_emplace(each.varying.size(), each.varying).first->second;
    for (std::size_t i = 0; i < merged.size(); ++i) merged[i] = merged[i] || each.varying[i];
  }
  return all;
}

// Removes from the output `seen` each record that fault-free runs also print. Returns the `usual` records left over.
std::vector<UsualRecord*> remove_matches(std::vector<UsualRecord>& usual, LeftRecords& seen) {
  // Find the value positions that vary between runs, and index the records by their other positions. That keeps
  // matching fast, even for a large table of counters.
  auto ever_varying = varying_by_length(usual);
  const auto label_of = [&](const OutputRecord& record) {
    return key_of_record(record, ever_varying[record.values.size()]);
  };
  std::map<std::string, std::map<VaryingValues, std::multimap<std::string, UsualRecord*>>> waiting;
  for (UsualRecord& each : usual)
    waiting[label_of(each.record)][each.varying].emplace(key_of_record(each.record, each.varying), &each);
  seen.remove_if([&](const OutputRecord& each) {
    const auto patterns = waiting.find(label_of(each));
    return patterns != waiting.end() && std::ranges::any_of(patterns->second, [&](auto& group) {
             return each.values.size() == group.first.size() &&
                    !group.second.extract(key_of_record(each, group.first)).empty();
           });
  });
  std::vector<UsualRecord*> left;
  for (const auto& patterns : waiting)
    for (const auto& group : patterns.second)
      for (const auto& each : group.second) left.push_back(each.second);
  std::ranges::sort(left);
  return left;
}

std::vector<OutputValue> values_not_in(const OutputRecord& other, const OutputRecord& record) {
  std::multiset<std::string> keys;
  for (const OutputValue& each : other.values) keys.insert(key_of_value(each));
  std::vector<OutputValue> left;
  for (const OutputValue& each : record.values)
    if (keys.extract(key_of_value(each)).empty()) left.push_back(each);
  return left;
}

// Returns a similarity score that grows with the number of shared values, or 0 if the records are unrelated.
std::size_t likeness(const OutputRecord& a, const OutputRecord& b) {
  if (a.values.size() > 2 * b.values.size() || b.values.size() > 2 * a.values.size()) return 0;
  const std::size_t shared = a.values.size() - values_not_in(b, a).size();
  const bool has_same_names = std::ranges::equal(a.values, b.values, {}, &OutputValue::name, &OutputValue::name);
  const bool has_same_label = a.values.size() == b.values.size() && a.values[0].text == b.values[0].text;
  return has_same_names || has_same_label || 2 * shared >= std::max(a.values.size(), b.values.size()) ? shared + 1 : 0;
}

// Removes and returns the record of `seen` that is most similar to `record`, if any. Searches only the first few
// records, because most output keeps its order, and long output must take linear time.
std::optional<OutputRecord> take_most_alike(LeftRecords& seen, const OutputRecord& record) {
  constexpr int kSearched = 64;
  auto best = seen.end(), each = seen.begin();
  std::size_t most = 0;
  for (int count = 0; count < kSearched && each != seen.end(); ++count, ++each) {
    if (const std::size_t found = likeness(record, *each); found > most) {
      most = found;
      best = each;
      // Stop at a record that differs in at most one value, which is close enough.
      if (most >= record.values.size() && each->values.size() == record.values.size()) break;
    }
  }
  if (best == seen.end()) return std::nullopt;
  OutputRecord taken = std::move(*best);
  seen.erase(best);
  return taken;
}

void learn_what_varies(std::vector<UsualRecord>& usual, OutputRecords run) {
  LeftRecords left(std::make_move_iterator(run.begin()), std::make_move_iterator(run.end()));
  for (UsualRecord* const each : remove_matches(usual, left)) {
    const auto other = take_most_alike(left, each->record);
    if (!other || other->values.size() != each->varying.size()) {
      each->is_optional = true;
      continue;
    }
    for (std::size_t i = 0; i < each->varying.size(); ++i)
      if (key_of_value(each->record.values[i]) != key_of_value(other->values[i])) each->varying[i] = true;
  }
}

ChangedRecord change_of_record(const UsualRecord& usual, const OutputRecord& seen) {
  if (seen.values.size() != usual.varying.size())
    return {usual.record, seen, values_not_in(seen, usual.record), values_not_in(usual.record, seen)};
  ChangedRecord change{usual.record, seen, {}, {}};
  for (std::size_t i = 0; i < seen.values.size(); ++i) {
    if (usual.varying[i] || key_of_value(seen.values[i]) == key_of_value(usual.record.values[i])) continue;
    change.gone.push_back(usual.record.values[i]);
    change.come.push_back(seen.values[i]);
  }
  return change;
}

}  // namespace

OutputChange compare_output(OutputRecords seen, std::vector<OutputRecords> usual) {
  std::vector<UsualRecord> expected;
  for (OutputRecord& each : usual.front()) {
    VaryingValues none(each.values.size());
    expected.push_back({std::move(each), std::move(none)});
  }
  for (std::size_t run = 1; run < usual.size(); ++run) learn_what_varies(expected, std::move(usual[run]));
  OutputChange change;
  LeftRecords left(std::make_move_iterator(seen.begin()), std::make_move_iterator(seen.end()));
  for (const UsualRecord* const each : remove_matches(expected, left)) {
    if (each->is_optional) continue;
    const auto other = take_most_alike(left, each->record);
    if (!other)
      change.missing.push_back(each->record);
    else if (ChangedRecord changed = change_of_record(*each, *other); changed.gone.empty())
      change.added.push_back({other->shown, std::move(changed.come)});
    else
      change.changed.push_back(std::move(changed));
  }
  change.added.insert(change.added.end(), left.begin(), left.end());
  return change;
}

}  // namespace clusctl::explore
