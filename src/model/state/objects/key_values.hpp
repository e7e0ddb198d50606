#pragma once
// The values of one key of the registry within a transaction, wherever they stand: in its record, or in rows of their own
// once the record has become large (see registry/registry.hpp).
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kInlineBytes = 512;   // of a record, before further values stand apart

class KeyValues {
 public:
  KeyValues(Transaction& tx, const std::string& cluster_id, const std::string& path);

  std::optional<Value> find(const std::string& name) const;
  const std::vector<Value>& in_record() const { return record_.values; }
  bool empty() const { return record_.values.empty() && !record_.apart; }
  bool has_values_apart() const { return record_.apart; }

  // A key that is `whole` keeps them in its record, however many there are.
  void set(const Value& value, bool whole);
  bool remove(const std::string& name);   // whether it was there

  // The record is written by put_down(), so that a thousand changes do not write it a thousand times.
  void touch() { changed_ = true; }
  void put_down();

 private:
  Transaction& tx_;
  const std::string key_, rows_;   // rows_: prefix of the values that stand apart
  Record record_;
  bool changed_ = false;
};

}  // namespace clus::model
