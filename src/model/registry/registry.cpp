#include "model/registry/registry.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/implied.hpp"
#include "model/registry/limits.hpp"
#include "model/registry/tree.hpp"
#include "model/state/standing.hpp"

namespace clus::model::registry {
namespace {

bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20; }

const store::Kv* first(const store::TxnResult& answer, std::size_t which) {
  const auto& found = std::get<store::RangeResult>(answer.responses[which]).kvs;
  return found.empty() ? nullptr : &found.front();
}

store::Range one_key(const Key& key, const std::string& path) { return {keys::reg(key.cluster_id, anchor_of(path)), "", 1, true}; }

Status check_name(std::string_view name) {
  if (name.empty()) return Error::BadPathname;
  if (std::any_of(name.begin(), name.end(), is_control)) return Error::InvalidName;
  if (is_longer(name, kMaxKeyName))
    return limit::exceeded(Error::InvalidParameter, "The name of a key has", limit::count(kMaxKeyName, "characters"), "Shorten it.");
  return {};
}

}  // namespace

Status change(Context context, const Key& key, const std::function<Status(Tree&)>& body,
              const std::vector<std::string>& also_foreseen) {
  Foreseen foreseen{{keys::cluster(key.cluster_id), keys::run_quorum(key.cluster_id), keys::reg(key.cluster_id, key.path)}, {}};
  foreseen.keys.insert(foreseen.keys.end(), also_foreseen.begin(), also_foreseen.end());
  bool settles = false;
  const Status changed = run(context, {keys::seq(key.cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, key.cluster_id); !cluster) return cluster.error();
    Tree tree(tx, key.cluster_id);
    if (tree.created(key.path) != key.created) return Error::KeyDeleted;
    const Status done = body(tree);
    tree.finish();
    settles = tree.effects().any();
    if (!done || !settles) return done;
    if (const Status allowed = tree.effects().check(tx, key.cluster_id); !allowed) return allowed;
    tree.effects().take(tx, context, key.cluster_id);
    return {};
  }, foreseen);
  return settles ? and_settle(changed, context, key.cluster_id) : changed;
}

Result<std::string> subkey_path(const std::string& path, std::string_view subkey) {
  if (subkey.ends_with('\\') && subkey != "\\") subkey.remove_suffix(1);
  if (subkey.empty()) return path;
  for (std::size_t from = 0, to; from <= subkey.size(); from = to + 1) {
    to = std::min(subkey.find('\\', from), subkey.size());
    if (const Status valid = check_name(subkey.substr(from, to - from)); !valid) return valid.error();
  }
  std::string whole = path.empty() ? std::string(subkey) : path + '\\' + std::string(subkey);
  if (static_cast<std::size_t>(std::count(whole.begin(), whole.end(), '\\')) >= kMaxDepth)
    return limit::exceeded(Error::InvalidParameter, "The path of the key from the root has", limit::count(kMaxDepth, "levels"),
                           "Nest the keys less deeply.");
  return whole;
}

Result<Key> open_root(Context context, const std::string& cluster_id) {
  const auto found = context.store.range(one_key({cluster_id, "", 0}, ""));
  if (!found) return found.error();
  if (found->kvs.empty()) return Error::RpcServerUnavailable;
  return Key{cluster_id, "", found->kvs.front().create_rev};
}

Status check(Context context, const Key& key) {
  const auto found = context.store.range(one_key(key, key.path));
  if (!found) return found.error();
  return found->kvs.empty() || found->kvs.front().create_rev != key.created ? Error::KeyDeleted : Error::None;
}

Result<Key> open(Context context, const Key& key, std::string_view subkey) {
  auto path = subkey_path(key.path, subkey);
  if (!path) return path.error();
  store::Txn reads;
  reads.then = {one_key(key, key.path), one_key(key, *path)};
  const auto answer = context.store.txn(reads);
  if (!answer) return answer.error();
  const store::Kv *own = first(*answer, 0), *found = first(*answer, 1);
  if (!own || own->create_rev != key.created) return Error::KeyDeleted;
  if (!found) return Error::FileNotFound;
  return Key{key.cluster_id, std::move(*path), found->create_rev};
}

Result<Opened> create(Context context, const Key& key, std::string_view subkey) {
  const auto path = subkey_path(key.path, subkey);
  if (!path) return path.error();
  auto there = open(context, key, subkey);
  if (there && context.store.is_replicated()) {      // another machine may just have deleted it
    if (const auto newest = context.store.catch_up(); !newest) return newest.error();
    there = open(context, key, subkey);
  }
  if (there) return Opened{std::move(*there), false};
  if (there.error() != Error::FileNotFound) return there.error();
  bool is_new = false;
  const Status made = change(context, key, [&](Tree& tree) { return tree.make(*path, is_new); });
  if (!made) return made.error();
  auto opened = open(context, key, subkey);
  const bool is_deleted_again = opened.error() == Error::FileNotFound || opened.error() == Error::KeyDeleted;
  if (is_deleted_again) return Opened{Key{key.cluster_id, *path, -1}, is_new};      // no key has this revision
  if (!opened) return left_in_doubt(opened.error());
  return Opened{std::move(*opened), is_new};
}

Status remove(Context context, const Key& key, std::string_view subkey) {
  const auto path = subkey_path(key.path, subkey);
  if (!path) return path.error();
  return change(context, key, [&](Tree& tree) -> Status {
    if (!tree.exists(*path)) return Error::FileNotFound;
    if (tree.has_subkeys(*path)) return Error::AccessDenied;
    return tree.remove(*path);
  });
}

Status set_value(Context context, const Key& key, const std::string& name, std::uint32_t type, std::string data) {
  if (const Status valid = check_value_size(name, data.size()); !valid) return valid;
  const Value value{name, static_cast<ValueType>(type), std::move(data)};
  return change(context, key, [&](Tree& tree) { return tree.set(key.path, value); });
}

Status remove_value(Context context, const Key& key, const std::string& name) {
  return change(context, key, [&](Tree& tree) { return tree.unset(key.path, name); });
}

Result<std::string> security(Context context, const Key& key) {
  std::string descriptor;
  const Status read = inspect(context, {keys::seq(key.cluster_id)}, [&](Transaction& tx) -> Status {
    Tree tree(tx, key.cluster_id);
    if (tree.created(key.path) != key.created) return Error::KeyDeleted;
    descriptor = tree.security(key.path);
    return {};
  });
  if (!read) return read.error();
  return descriptor;
}

Status change_security(Context context, const Key& key,
                       const std::function<Result<std::string>(const std::string& kept)>& edit) {
  return change(context, key, [&](Tree& tree) -> Status {
    auto edited = edit(tree.security(key.path));
    if (!edited) return edited.error();
    tree.set_security(key.path, std::move(*edited));
    return {};
  });
}

}  // namespace clus::model::registry
