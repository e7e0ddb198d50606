#include "notify/changes.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::notify {
namespace {

using model::Record;

class Reader {
 public:
  explicit Reader(const std::string& cluster_id) : all_(model::keys::all_of_cluster(cluster_id)) {}

  void read(const store::Event& event) {
    std::string_view rest = event.kv.key;
    rest.remove_prefix(all_.size());
    if (take(rest, "reg/")) return read_record(rest, event);
    if (take(rest, "val/")) return read_value(rest, event);
    if (take(rest, "sec/")) read_security(rest, event);
    else if (take(rest, "run/node/")) read_row(RowChange::Kind::Node, rest, event);
    else if (take(rest, "run/group/")) read_row(RowChange::Kind::Group, rest, event);
    else if (take(rest, "run/resource/")) read_row(RowChange::Kind::Resource, rest, event);
    else if (rest == "run/quorum") changes_.quorum = quorum_in(record_of(event.kv.value));
    else if (rest == "faults") changes_.faults = record_of(event.kv.value);
  }

  Changes finish();

 private:
  // What cannot be read counts as empty: it is the reading calls that report damage.
  static Record record_of(const store::Bytes& bytes) { return model::decode(bytes).value_or(Record{}); }

  Record written(const store::Event& put) {
    Record record = record_of(put.kv.value);
    changes_.written_ms = std::max(changes_.written_ms, record.written_ms);
    return record;
  }

  static bool take(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
  }

  KeyChange& key(std::string path) {
    const auto [known, is_new] = indexes_.try_emplace(path, changes_.keys.size());
    if (is_new) changes_.keys.emplace_back().path = std::move(path);
    return changes_.keys[known->second];
  }

  void read_record(std::string_view rest, const store::Event& event) {
    const bool is_put = event.type == store::Event::Type::Put;
    if (rest == "." && !is_put) changes_.destroyed = true;
    KeyChange& change = key(path_of(rest));
    change.in_batch = true;
    change.created = !event.before;
    change.deleted = !is_put;
    if (event.before) add(change.before, record_of(event.before->value));
    if (is_put) add(change.after, written(event));
  }

  void read_value(std::string_view rest, const store::Event& event) {
    KeyChange& change = key(std::string(split(rest).path));
    if (event.before) add_values(change.before, record_of(event.before->value));
    if (event.type == store::Event::Type::Put) add_values(change.after, record_of(event.kv.value));
  }

  void read_security(std::string_view rest, const store::Event& event) {
    if (!event.before || event.before->value != event.kv.value) key(std::string(split(rest).path)).secured = true;
  }

  void read_row(RowChange::Kind kind, std::string_view stored, const store::Event& event) {
    RowChange& change = changes_.rows.emplace_back();
    change.kind = kind;
    change.id = row_id(kind, stored);
    if (event.type == store::Event::Type::Put) change.after = written(event);
    if (kind == RowChange::Kind::Group && event.before) change.before = record_of(event.before->value);
  }

  static std::string path_of(std::string_view rest) {
    if (rest == ".") return {};
    const auto [parent, leaf] = split(rest);
    return parent.empty() ? std::string(leaf) : std::string(parent).append("\\").append(leaf);
  }

  static void add(Record& to, Record&& from) {
    to.name = std::move(from.name);
    add_values(to, std::move(from));
  }

  static void add_values(Record& to, Record&& from) {
    std::move(from.values.begin(), from.values.end(), std::back_inserter(to.values));
  }

  const std::string all_;
  Changes changes_;
  std::map<std::string, std::size_t> indexes_;   // of keys, by path
};

// Almost always the same values stand in the same places.
std::vector<ValueChange> different(const Record& before, const Record& after) {
  std::vector<ValueChange> changes;
  std::map<std::string, std::size_t> old;
  const std::size_t common = std::min(before.values.size(), after.values.size());
  std::size_t same = 0;
  while (same < common && before.values[same] == after.values[same]) ++same;
  for (std::size_t i = same; i < before.values.size(); ++i) old[fold_case(before.values[i].name)] = i;
  for (std::size_t i = same; i < after.values.size(); ++i) {
    const model::Value& value = after.values[i];
    std::string name = fold_case(value.name);
    const auto known = old.find(name);
    const model::Value* const was = known == old.end() ? nullptr : &before.values[known->second];
    if (was) old.erase(known);
    if (!was || was->type != value.type || was->data != value.data) changes.push_back({std::move(name), false, i});
  }
  for (const auto& [name, index] : old) changes.push_back({name, true, index});
  return changes;
}

Changes Reader::finish() {
  for (KeyChange& key : changes_.keys) key.values = different(key.before, key.after);
  return std::move(changes_);
}

}  // namespace

bool quorum_in(const std::optional<Record>& row) { return !row || row->number(model::value::kNoQuorum) == 0; }

PathAndName split(std::string_view rest) {
  const auto cut = rest.find('\x01');
  if (cut == std::string_view::npos) return {rest, {}};
  return {rest.substr(0, cut), rest.substr(cut + 1)};
}

std::string row_id(RowChange::Kind kind, std::string_view stored) {
  if (kind != RowChange::Kind::Node) return std::string(stored);
  const auto first = stored.find_first_not_of('0');
  return first == std::string_view::npos ? std::string("0") : std::string(stored.substr(first));
}

bool KeyChange::changed(std::string_view folded_value) const {
  return std::any_of(values.begin(), values.end(), [&](const ValueChange& value) { return value.name == folded_value; });
}

Changes read_changes(const std::string& cluster_id, const store::Batch& batch) {
  Reader reader(cluster_id);
  for (const store::Event& event : batch.events) reader.read(event);
  return reader.finish();
}

}  // namespace clus::notify
