#include "model/state/objects/key_values.hpp"

#include "base/text.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

std::string leaf_of(const std::string& path) {
  const auto cut = path.rfind('\\');
  return cut == std::string::npos ? path : path.substr(cut + 1);
}

Record read_or_begin(Transaction& tx, const std::string& key, const std::string& path) {
  auto record = tx.read(key);
  return record ? std::move(*record) : Record{leaf_of(path), {}};
}

}  // namespace

KeyValues::KeyValues(Transaction& tx, const std::string& cluster_id, const std::string& path)
    : tx_(tx),
      key_(keys::reg(cluster_id, path)),
      rows_(keys::reg_values(cluster_id, path)),
      record_(read_or_begin(tx, key_, path)) {}

std::optional<Value> KeyValues::find(const std::string& name) const {
  if (const Value* here = record_.find(name)) return *here;
  return record_.apart ? tx_.read_value(rows_ + fold_case(name)) : std::nullopt;
}

void KeyValues::set(const Value& value, bool whole) {
  touch();
  if (record_.find(value.name)) {
    record_.set(value.name, value.type, value.data);
  } else if (record_.apart ||
             (!whole && encoded_size(record_) + encoded_size(value) > kInlineBytes)) {
    record_.apart = true;
    tx_.write_value(rows_ + fold_case(value.name), value);
  } else {
    record_.values.push_back(value);
  }
}

bool KeyValues::remove(const std::string& name) {
  if (record_.find(name)) {
    record_.remove(name);
  } else {
    const std::string row = rows_ + fold_case(name);
    if (!record_.apart || !tx_.exists(row)) return false;
    tx_.erase(row);
  }
  touch();
  return true;
}

void KeyValues::put_down() {
  if (changed_) tx_.write(key_, record_);
  changed_ = false;
}

}  // namespace clus::model
