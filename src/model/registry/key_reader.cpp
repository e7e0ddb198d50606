#include "model/registry/key_reader.hpp"

#include <algorithm>
#include <mutex>
#include <shared_mutex>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/implied.hpp"
#include "model/catalog/private_properties.hpp"

namespace clus::model::registry {
namespace {

constexpr std::size_t kPage = 256;     // rows that are read at once

store::Range page_from(const std::string& from, const std::string& prefix) {
  return {.key = from, .end = store::prefix_end(prefix), .limit = kPage, .uncounted = true};
}

std::size_t characters(std::string_view text) { return to_utf16(text).size(); }

}  // namespace

KeyReader::KeyReader(Key key)
    : key_(std::move(key)),
      implies_(has_implied_values(key_.path) || has_implied_subkey(key_.path)),
      values_(keys::reg_values(key_.cluster_id, key_.path)),
      subkeys_(keys::reg_children(key_.cluster_id, key_.path)) {}

Status KeyReader::read_stored(Context context, State& state) const {
  auto found = context.store.range({keys::reg(key_.cluster_id, key_.path), "", 1});
  if (!found) return found.error();
  if (found->kvs.empty() || found->kvs.front().create_rev != key_.created) return Error::KeyDeleted;
  state.mod_rev = found->kvs.front().mod_rev;
  auto record = decode(found->kvs.front().value);
  if (!record) return Error::DatabaseCorrupt;
  state.record = std::move(*record);
  state.is_complete = !implies_;
  return {};
}

// No value of such a key stands apart, so nothing goes by the revision of its record.
Status KeyReader::read_with_implied(Context context, State& state) const {
  const std::string& cluster_id = key_.cluster_id;
  const bool has_values = has_implied_values(key_.path);
  return inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const std::string anchor = keys::reg(cluster_id, anchor_of(key_.path));
    if (tx.created(anchor) != key_.created) return Error::KeyDeleted;
    auto record = tx.read(keys::reg(cluster_id, key_.path));
    state.record = record ? *std::move(record) : Record{kParameters, {}, false, tx.read(anchor).value_or(Record{}).written_ms};
    if (has_values) ImpliedValues(tx, cluster_id, key_.path).add_to(state.record);
    else state.implies_subkey = !tx.exists(keys::reg(cluster_id, key_.path + '\\' + kParameters));
    return {};
  }, has_values ? ImpliedValues::rows(cluster_id, key_.path) : Foreseen{});
}

Result<std::shared_ptr<const KeyReader::State>> KeyReader::state(Context context, Need need) {
  {
    const std::shared_lock lock(mutex_);
    if (state_ && state_->change_count == context.store.change_count() && (state_->is_complete || need == Need::Stored))
      return state_;
  }
  auto fresh = std::make_shared<State>();
  fresh->change_count = context.store.change_count();      // before the read: a change during it makes it old at once
  const bool with_implied = implies_ && (need == Need::All || anchor_of(key_.path) != key_.path);
  if (const Status read = with_implied ? read_with_implied(context, *fresh) : read_stored(context, *fresh); !read) return read.error();
  const std::lock_guard lock(mutex_);
  if (!state_ || state_->change_count <= fresh->change_count) {
    state_ = fresh;
    found_apart_.reset();
  }
  return std::shared_ptr<const State>(fresh);
}

Result<std::shared_ptr<const Value>> KeyReader::value(Context context, const std::string& name) {
  auto now = state(context, Need::Stored);      // most values that are asked for are stored, and cost one read
  if (now && !(*now)->is_complete && (!(*now)->record.find(name) || tells_state(name))) now = state(context);
  if (!now) return now.error();
  if (const Value* here = (*now)->record.find(name)) return std::shared_ptr<const Value>(*std::move(now), here);
  if (!(*now)->record.apart) return Error::FileNotFound;
  {
    const std::shared_lock lock(mutex_);
    if (state_ == *now && found_apart_ && same_name(found_apart_->name, name)) return found_apart_;
  }
  const auto row = context.store.range({keys::reg_value(key_.cluster_id, key_.path, name), "", 1});
  if (!row) return row.error();
  if (row->kvs.empty()) return Error::FileNotFound;
  auto value = decode_value(row->kvs.front().value);
  if (!value) return Error::DatabaseCorrupt;
  auto found = std::make_shared<const Value>(*std::move(value));
  const std::lock_guard lock(mutex_);
  if (state_ == *now) found_apart_ = found;
  return found;
}

Result<Value> KeyReader::value_at(Context context, std::size_t index) {
  const auto now = state(context);
  if (!now) return now.error();
  const Record& record = (*now)->record;
  if (index < record.values.size()) return record.values[index];
  if (!record.apart) return Error::NoMoreItems;
  const std::lock_guard lock(mutex_);
  // What comes, goes or changes in a key writes its record.
  const auto row = values_.at(context, index - record.values.size(), static_cast<std::uint64_t>((*now)->mod_rev));
  if (!row) return row.error();
  if (!*row) return Error::NoMoreItems;
  auto value = decode_value((*row)->value);
  if (!value) return Error::DatabaseCorrupt;
  return std::move(*value);
}

Result<Subkey> KeyReader::subkey_at(Context context, std::size_t index) {
  const auto now = state(context);
  if (!now) return now.error();
  if ((*now)->implies_subkey && index-- == 0) return Subkey{kParameters, (*now)->record.written_ms};
  const std::lock_guard lock(mutex_);
  const auto row = subkeys_.at(context, index, (*now)->change_count);      // a subkey changes without the key above it
  if (!row) return row.error();
  if (!*row) return Error::NoMoreItems;
  auto record = decode((*row)->value);
  if (!record) return Error::DatabaseCorrupt;
  return Subkey{std::move(record->name), record->written_ms};
}

// Page by page: a key may hold more than fits into memory.
template <class Each>
Status KeyReader::each(Context context, const std::string& prefix, Each&& visit) {
  std::string from = prefix;
  for (bool more = true; more;) {
    auto page = context.store.range(page_from(from, prefix));
    if (!page) return page.error();
    for (const auto& kv : page->kvs)
      if (!visit(kv.value)) return Error::DatabaseCorrupt;
    more = page->more;
    if (more) from = page->kvs.back().key + '\0';
  }
  return {};
}

Result<KeySummary> KeyReader::summary(Context context) {
  const auto now = state(context);
  if (!now) return now.error();
  KeySummary summary;
  summary.written_ms = (*now)->record.written_ms;
  if ((*now)->implies_subkey) {
    summary.subkeys = 1;
    summary.longest_subkey = characters(kParameters);
  }
  const auto count = [&](const Value& value) {
    ++summary.values;
    summary.longest_value_name = std::max(summary.longest_value_name, characters(value.name));
    summary.largest_value = std::max(summary.largest_value, value.data.size());
  };
  for (const Value& value : (*now)->record.values) count(value);
  if ((*now)->record.apart) {
    const Status counted = each(context, keys::reg_values(key_.cluster_id, key_.path), [&](const std::string& bytes) {
      const auto value = decode_value(bytes);
      if (value) count(*value);
      return value.has_value();
    });
    if (!counted) return counted.error();
  }
  const Status counted = each(context, keys::reg_children(key_.cluster_id, key_.path), [&](const std::string& bytes) {
    const auto record = decode(bytes);
    if (!record) return false;
    ++summary.subkeys;
    summary.longest_subkey = std::max(summary.longest_subkey, characters(record->name));
    return true;
  });
  if (!counted) return counted.error();
  return summary;
}

}  // namespace clus::model::registry
