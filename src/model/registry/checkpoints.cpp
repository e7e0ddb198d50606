#include "model/registry/checkpoints.hpp"

#include <algorithm>
#include <set>

#include "base/format.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

std::string name_of(Checkpoint kind) { return kind == Checkpoint::Registry ? "RegSync" : "CryptoSync"; }

std::string list_key(const std::string& cluster_id, const std::string& resource_id, Checkpoint kind) {
  return keys::reg_resource(cluster_id, resource_id + '\\' + name_of(kind));
}

bool is_resource(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  return tx.read(keys::reg_resource(cluster_id, id)).has_value();
}

// As numbers with leading zeros the names of the values are in order.
std::string numbered(std::size_t number) { return hex_digits(number, 8); }

std::string free_name(const Record& list) {
  std::set<std::string> taken;
  for (const Value& value : list.values) taken.insert(fold_case(value.name));
  for (std::size_t number = 1;; ++number)
    if (std::string name = numbered(number); !taken.contains(fold_case(name))) return name;
}

const Value* find_text(const Record& list, const std::string& text) {
  for (const Value& value : list.values)
    if (value.type == ValueType::Text && same_name(list.text(value.name), text)) return &value;
  return nullptr;
}

Error objection(Checkpoint kind, const std::string& what) {
  if (what.empty()) return Error::InvalidParameter;
  if (kind == Checkpoint::Registry) {
    const bool is_path = what.front() != '\\' && what.back() != '\\' && what.find("\\\\") == std::string::npos;
    return is_path ? Error::None : Error::BadPathname;
  }
  const std::size_t first = what.find('\\'), second = first == std::string::npos ? first : what.find('\\', first + 1);
  if (first == 0 || second == std::string::npos || second + 1 == what.size()) return Error::InvalidParameter;
  const bool numbered = std::all_of(what.begin(), what.begin() + static_cast<std::ptrdiff_t>(first),
                                    [](char c) { return c >= '0' && c <= '9'; });
  return numbered ? Error::None : Error::InvalidParameter;
}

template <class Body>
Status change(Context context, const std::string& cluster_id, const std::string& id, Checkpoint kind, Body&& body) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    if (!is_resource(tx, cluster_id, id)) return refusal::kResourceGone;
    const std::string key = list_key(cluster_id, id, kind);
    Record list = tx.read(key).value_or(Record{name_of(kind), {}});
    if (const Error error = body(list); error != Error::None) return error;
    tx.write(key, list);
    return {};
  });
}

}  // namespace

Result<std::vector<std::string>> list_checkpoints(Context context, const std::string& cluster_id, const std::string& resource_id,
                                                  Checkpoint kind) {
  std::vector<std::string> all;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    all.clear();
    if (!is_resource(tx, cluster_id, resource_id)) return refusal::kResourceGone;
    Record list = tx.read(list_key(cluster_id, resource_id, kind)).value_or(Record{});
    std::sort(list.values.begin(), list.values.end(), [](const Value& a, const Value& b) { return a.name < b.name; });
    for (const Value& value : list.values)
      if (value.type == ValueType::Text) all.push_back(list.text(value.name));
    return {};
  });
  if (!read) return read.error();
  return all;
}

Status add_checkpoint(Context context, const std::string& cluster_id, const std::string& resource_id, Checkpoint kind,
                      const std::string& what) {
  if (const Error error = objection(kind, what); error != Error::None) return error;
  return change(context, cluster_id, resource_id, kind, [&](Record& list) {
    if (find_text(list, what)) return Error::AlreadyExists;
    list.set_text(free_name(list), what);
    return Error::None;
  });
}

Status remove_checkpoint(Context context, const std::string& cluster_id, const std::string& resource_id, Checkpoint kind,
                         const std::string& what) {
  return change(context, cluster_id, resource_id, kind, [&](Record& list) {
    const Value* found = find_text(list, what);
    if (!found) return Error::FileNotFound;
    list.remove(std::string(found->name));
    return Error::None;
  });
}

}  // namespace clus::model
