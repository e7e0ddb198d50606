#include "model/registry/follow.hpp"

#include <algorithm>
#include <map>

#include "base/text.hpp"
#include "model/ground/keys.hpp"

namespace clus::model::registry {
namespace {

// The part of `path` below `base`; nothing when it is not at or below it. Names are counted, not bytes: two spellings of
// one name may differ in length.
std::optional<std::string> relative(const std::string& base, const std::string& path) {
  if (base.empty()) return path;
  const std::string folded_base = fold_case(base), folded = fold_case(path);
  if (folded == folded_base) return std::string();
  if (!folded.starts_with(folded_base + '\\')) return std::nullopt;
  std::size_t cut = 0;
  for (auto names = std::count(base.begin(), base.end(), '\\') + 1; names > 0; --names) cut = path.find('\\', cut) + 1;
  return path.substr(cut);
}

class Follower {
 public:
  Follower(const std::string& cluster_id, const std::string& base, const std::vector<store::Event>& events)
      : cluster_id_(cluster_id), base_(base), told_key_(fold_case(base)) {
    for (const store::Event& event : events) events_.emplace(event.kv.key, &event);
    const auto row = events_.find(replaced_values_key(cluster_id));
    const auto replaced = row == events_.end() ? std::nullopt : decode(row->second->kv.value);
    if (!replaced) return;
    for (const Value& value : replaced->values) replaced_.emplace(value.name, value);
  }

  std::vector<BatchCommand> tell(const Batch& batch) {
    std::string key = batch.path;
    for (std::size_t i = 0; i < batch.commands.size(); ++i) {
      const BatchCommand& command = batch.commands[i];
      ++at_;
      switch (command.command) {
        case Command::CreateKey:
          key = path_of(batch.path, command.name);
          if (const auto name = relative(base_, key)) tell_key(key, *name);
          break;
        case Command::DeleteKey: remove(path_of(batch.path, command.name)); break;
        default: change(key, command, batch.carries[i]);
      }
    }
    return std::move(told_);
  }

 private:
  static std::string path_of(const std::string& base, const std::string& name) {
    return subkey_path(base, name).operator bool() ? *subkey_path(base, name) : base;
  }

  void tell_key(const std::string& key, const std::string& name) {
    told_key_ = fold_case(key);
    told_.push_back({Command::CreateKey, name, 0, {}});
  }

  void remove(const std::string& key) {
    gone_[fold_case(key)] = at_;
    const auto name = relative(base_, key);
    if (name) told_.push_back({Command::DeleteKey, *name, 0, {}});
    else if (relative(key, base_)) told_.push_back({Command::DeleteKey, {}, 0, {}});     // with one above
  }

  void change(const std::string& key, const BatchCommand& command, bool carried) {
    const auto name = relative(base_, key);
    if (!name) return;
    if (fold_case(key) != told_key_) tell_key(key, *name);
    const auto old = before(key, command.name);
    if (old) told_.push_back({Command::ValueDeleted, command.name, static_cast<std::uint32_t>(old->type), old->data});
    auto& [since, now] = now_[{fold_case(key), fold_case(command.name)}];
    since = at_;
    if (command.command == Command::DeleteValue) {
      now.reset();
      told_.push_back({Command::DeleteValue, command.name, old ? static_cast<std::uint32_t>(old->type) : 0,
                       old ? old->data : std::string()});
      return;
    }
    now = Value{command.name, static_cast<ValueType>(command.type), carried ? command.data : after(key, command.name)};
    told_.push_back({Command::SetValue, command.name, command.type, now->data});
  }

  // As this command has found it: what an earlier one has made of it, or what stood there before the batch.
  std::optional<Value> before(const std::string& key, const std::string& name) const {
    if (const auto implied = replaced_.find(std::to_string(at_ - 1)); implied != replaced_.end()) return implied->second;
    const std::string folded = fold_case(key);
    const std::size_t gone = last_gone(folded);
    if (const auto known = now_.find({folded, fold_case(name)}); known != now_.end() && known->second.first > gone)
      return known->second.second;
    if (gone != 0) return std::nullopt;
    const auto image = [](const store::Event& event) { return event.before ? &*event.before : nullptr; };
    return find(key, name, image);
  }

  // The command that has deleted the key or one above it last; 0: none has.
  std::size_t last_gone(std::string_view folded) const {
    for (std::size_t last = 0;;) {
      if (const auto gone = gone_.find(folded); gone != gone_.end()) last = std::max(last, gone->second);
      if (folded.empty()) return last;
      const auto cut = folded.rfind('\\');
      folded = folded.substr(0, cut == std::string_view::npos ? 0 : cut);
    }
  }

  std::string after(const std::string& key, const std::string& name) const {
    const auto image = [](const store::Event& event) {
      return event.type == store::Event::Type::Put ? &event.kv : nullptr;
    };
    const auto value = find(key, name, image);
    return value ? value->data : std::string();
  }

  template <class Image>
  std::optional<Value> find(const std::string& key, const std::string& name, const Image& image) const {
    if (const auto event = events_.find(keys::reg(cluster_id_, key)); event != events_.end()) {
      const store::Kv* kv = image(*event->second);
      const auto record = kv ? decode(kv->value) : std::nullopt;
      const Value* value = record ? record->find(name) : nullptr;
      if (value) return *value;
    }
    const auto event = events_.find(keys::reg_value(cluster_id_, key, name));
    if (event == events_.end()) return std::nullopt;
    const store::Kv* kv = image(*event->second);
    return kv ? decode_value(kv->value) : std::nullopt;
  }

  const std::string& cluster_id_;
  const std::string& base_;
  std::map<std::string, const store::Event*> events_;
  std::map<std::string, Value> replaced_;        // see replaced_values_key()
  std::string told_key_;                         // folded: the key that the values told next belong to
  std::size_t at_ = 0;                           // the command that is being told, from 1
  std::map<std::string, std::size_t, std::less<>> gone_;     // folded: keys that were deleted on the way, and by which command
  std::map<std::pair<std::string, std::string>, std::pair<std::size_t, std::optional<Value>>> now_;    // and since which one
  std::vector<BatchCommand> told_;
};

}  // namespace

std::vector<BatchCommand> follow(const std::string& cluster_id, const std::string& path,
                                 const std::vector<store::Event>& events) {
  for (const store::Event& event : events) {
    if (event.kv.key != keys::batch(cluster_id) || event.type != store::Event::Type::Put) continue;
    const auto batch = read_batch_row(event.kv.value);
    if (!batch) return {};
    return Follower(cluster_id, path, events).tell(*batch);
  }
  return {};
}

}  // namespace clus::model::registry
