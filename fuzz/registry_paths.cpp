// A random sequence of operations on the registry over a store in memory, and the same on a reference: each gives the same
// answer, and what a batch tells its followers, done again by them, gives what the batch has made.
#include <algorithm>
#include <iterator>

#include "input.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/follow.hpp"
#include "model/registry/key_reader.hpp"
#include "model/registry/read.hpp"
#include "model/state/cluster.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/standing.hpp"
#include "reference.hpp"
#include "store/open.hpp"

using namespace clus;
using namespace clus::fuzz;
using model::registry::BatchCommand;
using model::registry::Command;

namespace {

const std::string kCluster = "id";

class CountedRandom final : public Random {
 public:
  std::uint64_t next() override { return ++state_ * 0x9E3779B97F4A7C15ULL; }

 private:
  std::uint64_t state_ = 0;
};

class StoppedClock final : public Clock {
 public:
  Millis now() const override { return now_ms; }
  Millis now_ms = 1;
};

// Names that meet each other: in several cases, of several bytes that change in number with the case, with limits passed.
std::string name_of(Input& input) {
  static const char* const kNames[] = {"a", "A", "b", "B", "Groups", "groups", "NODES", "1", "Checkpoints", "\xC3\xA4", "\xC3\x84",
                                       "\xC8\xBA", "\xE2\xB1\xA5", "\xC5\xBF", "", "\x01", ".", "\xF0\x9F\x98\x80"};
  constexpr unsigned kCount = std::size(kNames);
  const unsigned which = input.below(kCount + 3);
  if (which < kCount) return kNames[which];
  if (which == kCount) return std::string(input.byte() * 2u, 'x');
  std::string text = input.bytes();
  text.resize(valid_utf8(text));
  std::erase(text, '\0');                     // ends a text at the border
  return text;
}

std::string path_of(Input& input) {
  const unsigned kind = input.below(64);
  if (kind == 63) {                           // deep, beyond the limit and not
    std::string deep;
    for (unsigned i = 0; i < 2u * input.byte(); ++i) deep += i == 0 ? "d" : "\\d";
    return deep;
  }
  std::string path;
  for (unsigned i = 0; i < kind % 5; ++i) path += (i == 0 ? "" : "\\") + name_of(input);
  return path;
}

std::string data_of(Input& input) {
  const unsigned kind = input.below(4);
  if (kind == 0) return std::string(8u * input.byte(), static_cast<char>(input.byte()));     // enough to leave the record soon
  if (kind == 1) return std::string(4, static_cast<char>(input.byte()));
  if (kind == 2) return std::string(8, static_cast<char>(input.byte()));
  return input.bytes();
}

std::string value_name_of(Input& input) {
  const unsigned kind = input.below(3);
  if (kind == 0) return "v" + std::to_string(input.below(64));
  if (kind == 1) return "V" + std::to_string(input.below(64));
  return name_of(input);
}

std::uint32_t type_of(Input& input) {
  const unsigned type = input.below(8);
  return type == 5 ? 11 : type == 6 ? input.number() : type;
}

bool same(const model::Value& a, const model::Value& b) {
  return model::same_name(a.name, b.name) && a.type == b.type && a.data == b.data;
}

class Play {
 public:
  Play() {
    reference_.set_time(clock_.now_ms);
    add("", "");
    for (const char* holder : model::kHolderKeys) add(holder, holder);
    add("Groups\\1", "1");
    model::Record complete;
    complete.set_number(model::value::kStage, static_cast<std::uint32_t>(model::Stage::Complete));
    put(model::keys::cluster(kCluster), encode(complete));
    const auto root = registry::open_root(context_, kCluster);
    require(static_cast<bool>(root), "the root is there");
    for (std::size_t i = 0; i < kHandles; ++i) hold(i, *root, {"", 0});
    const std::string all = model::keys::all_of_cluster(kCluster);
    watch_ = std::move(*opened_.store->watch(all, store::prefix_end(all), 0));
  }

  void step(Input& input) {
    reference_.set_time(++clock_.now_ms);
    Held& held = *held_[input.below(kHandles)];
    before_ = reference_.keys();
    batch_ = nullptr;
    switch (input.below(10)) {
      case 0: open(held, input); break;
      case 1: create(held, input); break;
      case 2: remove(held, path_of(input)); break;
      case 3: set_value(held, input); break;
      case 4: remove_value(held, value_name_of(input)); break;
      case 5: security(held, input); break;
      case 6: read_all(held, input); break;
      case 7: values(held, input); break;
      case 8: subkeys(held); break;
      default: batch(held, input);
    }
    follow(input);
  }

 private:
  static constexpr std::size_t kHandles = 4;
  struct Held {
    Held(registry::Key key, Reference::Handle handle) : reader(std::move(key)), theirs(std::move(handle)) {}
    const registry::Key& ours() const { return reader.key(); }

    registry::KeyReader reader;
    const Reference::Handle theirs;
  };

  void put(const std::string& key, const std::string& value) {
    store::Txn txn;
    txn.then.push_back(store::Put{key, value});
    require(static_cast<bool>(opened_.store->txn(txn)), "the store takes a key");
  }

  void add(const std::string& path, const std::string& name) {
    model::Record record;
    record.name = name;
    record.written_ms = clock_.now_ms;
    put(model::keys::reg(kCluster, path), encode(record));
    reference_.place(path, name);
  }

  void hold(std::size_t slot, registry::Key ours, Reference::Handle theirs) {
    held_[slot].emplace(std::move(ours), std::move(theirs));
  }

  static void same_error(Error ours, Error theirs, const char* what) {
    if (ours != theirs) std::fprintf(stderr, "error %u, the reference says %u\n", to_win32(ours), to_win32(theirs));
    require(ours == theirs, what);
  }

  void open(Held& held, Input& input) {
    const std::string path = path_of(input);
    const auto joined = registry::subkey_path(held.ours().path, path);
    const auto expected = Reference::subkey_path(held.theirs.path, path);
    same_error(joined.error(), expected.error(), "subkey_path");
    require(!joined || *joined == *expected, "the path of a subkey");
    auto ours = registry::open(context_, held.ours(), path);
    const auto theirs = reference_.open(held.theirs, path);
    same_error(ours.error(), theirs.error(), "open");
    if (ours) hold(input.below(kHandles), std::move(*ours), *theirs);
  }

  void create(Held& held, Input& input) {
    const std::string path = path_of(input);
    bool is_new = false;
    auto ours = registry::create(context_, held.ours(), path);
    const auto theirs = reference_.create(held.theirs, path, is_new);
    same_error(ours.error(), theirs.error(), "create");
    require(!ours || ours->is_new == is_new, "create says whether the key is new");
    if (ours) hold(input.below(kHandles), std::move(ours->key), *theirs);
  }

  void remove(Held& held, const std::string& path) {
    const Error ours = registry::remove(context_, held.ours(), path).error();
    same_error(ours, reference_.remove(held.theirs, path).error(), "remove");
  }

  void set_value(Held& held, Input& input) {
    const std::string name = value_name_of(input);
    const std::uint32_t type = type_of(input);
    const std::string data = data_of(input);
    const Error ours = registry::set_value(context_, held.ours(), name, type, data).error();
    same_error(ours, reference_.set_value(held.theirs, {name, static_cast<model::ValueType>(type), data}).error(), "set_value");
  }

  void remove_value(Held& held, const std::string& name) {
    const Error ours = registry::remove_value(context_, held.ours(), name).error();
    same_error(ours, reference_.remove_value(held.theirs, name).error(), "remove_value");
  }

  void security(Held& held, Input& input) {
    if (input.below(2) == 0) {
      const std::string descriptor = "d" + std::to_string(input.byte());
      const auto nearest = reference_.security(held.theirs);
      const auto edit = [&](const std::string& kept) -> Result<std::string> {
        require(kept == *nearest, "the nearest descriptor is what is changed");
        return descriptor;
      };
      same_error(registry::change_security(context_, held.ours(), edit).error(),
                 reference_.set_security(held.theirs, descriptor).error(), "change_security");
    }
    const auto ours = registry::security(context_, held.ours());
    const auto theirs = reference_.security(held.theirs);
    same_error(ours.error(), theirs.error(), "security");
    require(!ours || *ours == *theirs, "the nearest descriptor");
  }

  void read_all(Held& held, Input& input) {
    std::vector<registry::ReadCommand> commands;
    for (unsigned count = input.below(5); count > 0; --count) {
      std::string subkey = path_of(input);
      commands.push_back({std::move(subkey), value_name_of(input)});
    }
    const auto answers = registry::read_all(context_, held.ours(), commands);
    same_error(answers.error(), reference_.is_deleted(held.theirs) ? Error::KeyDeleted : Error::None, "read_all");
    if (!answers) return;
    require(answers->size() == commands.size(), "an answer for each command");
    for (std::size_t i = 0; i < commands.size(); ++i) {
      const auto path = Reference::subkey_path(held.theirs.path, commands[i].subkey);
      const auto theirs = path ? reference_.value(*path, commands[i].value) : Result<model::Value>(path.error());
      same_error((*answers)[i].error(), theirs.error(), "one value of read_all");
      require(!theirs || same(*(*answers)[i], *theirs), "the value that is read");
    }
  }

  void values(Held& held, Input& input) {
    const std::string name = value_name_of(input);
    const auto one = held.reader.value(context_, name);
    const bool deleted = reference_.is_deleted(held.theirs);
    const auto theirs = deleted ? Result<model::Value>(Error::KeyDeleted) : reference_.value(held.theirs.path, name);
    same_error(one.error(), theirs.error(), "one value");
    require(!one || same(**one, *theirs), "the value");
    const auto summary = held.reader.summary(context_);
    same_error(summary.error(), deleted ? Error::KeyDeleted : Error::None, "summary");
    if (deleted) return;
    const Values& expected = reference_.find(held.theirs.path)->values;
    require(summary->values == expected.size(), "how many values there are");
    require(summary->written_ms == reference_.find(held.theirs.path)->written_ms, "when the key was written");
    Values found;
    for (std::size_t i = 0; i < expected.size(); ++i) {
      const auto value = held.reader.value_at(context_, i);
      require(static_cast<bool>(value), "a value of each number");
      require(found.emplace(fold_case(value->name), *value).second, "each value once");
      const auto known = expected.find(fold_case(value->name));
      require(known != expected.end() && same(*value, known->second), "a value of the key");
    }
    same_error(held.reader.value_at(context_, expected.size()).error(), Error::NoMoreItems, "behind the last value");
  }

  void subkeys(Held& held) {
    if (reference_.is_deleted(held.theirs)) return same_error(held.reader.subkey_at(context_, 0).error(), Error::KeyDeleted, "subkeys");
    const std::string base = fold_case(held.theirs.path);
    std::size_t index = 0;
    for (const auto& [path, key] : reference_.keys()) {
      const auto cut = path.rfind('\\');
      if (path.empty() || (cut == std::string::npos ? "" : path.substr(0, cut)) != base) continue;
      const auto subkey = held.reader.subkey_at(context_, index++);
      require(static_cast<bool>(subkey), "a subkey of each number");
      require(subkey->name == key.name, "subkeys by name, as they were first spelled");
      require(subkey->written_ms == key.written_ms, "when a subkey was written");
    }
    same_error(held.reader.subkey_at(context_, index).error(), Error::NoMoreItems, "behind the last subkey");
  }

  void batch(Held& held, Input& input) {
    static constexpr Command kCommands[] = {
        Command::SetValue, Command::SetValue, Command::SetValue, Command::CreateKey, Command::CreateKey, Command::DeleteKey,
        Command::DeleteValue, Command::DeleteValue, Command::ValueExists, Command::ValueNotExists, Command::IsEqual,
        Command::IsNotEqual, Command::IsGreater, Command::IsLess, Command::KeyExists, Command::KeyNotExists};
    commands_.clear();
    for (unsigned count = 1 + input.below(12); count > 0; --count) {
      BatchCommand command{kCommands[input.below(std::size(kCommands))], {}, 0, {}};
      const bool about_key = command.command == Command::CreateKey || command.command == Command::DeleteKey ||
                             command.command >= Command::KeyExists;
      command.name = about_key ? path_of(input) : value_name_of(input);
      if (command.command >= Command::ValueExists && !about_key && input.below(2) == 0)
        command.name = path_of(input) + '\\' + command.name;
      command.type = type_of(input);
      command.data = data_of(input);
      commands_.push_back(std::move(command));
    }
    int our_failed = 0, their_failed = 0;
    const Error ours = registry::commit_batch(context_, held.ours(), commands_, our_failed).error();
    same_error(ours, reference_.commit(held.theirs, commands_, their_failed).error(), "commit_batch");
    require(our_failed == their_failed, "which command of a batch has failed");
    batch_path_ = held.theirs.path;
    if (ours == Error::None) batch_ = &commands_;
  }

  void follow(Input& input) {
    const std::string path = held_[input.below(kHandles)]->theirs.path;
    for (;;) {
      const auto changed = watch_->next(0);
      if (!changed) return same_error(changed.error(), Error::WaitTimeout, "watching");
      for (const std::string& follower : {std::string(), path, batch_path_}) {
        const auto told = registry::follow(kCluster, follower, changed->events);
        require(batch_ || told.empty(), "only batches are told");
        if (batch_) do_again(fold_case(follower), told);
        if (batch_ && follower.empty()) tells_all(told);
      }
    }
  }

  // Those who follow the root are told every value that was set, also those that were set again.
  void tells_all(const std::vector<BatchCommand>& told) const {
    auto next = told.begin();
    const auto is_set = [](const BatchCommand& command) { return command.command == Command::SetValue; };
    for (const auto& command : commands_) {
      if (!is_set(command)) continue;
      next = std::find_if(next, told.end(), is_set);
      require(next != told.end() && *next == command, "each value is told as it was set");
      ++next;
    }
    require(std::none_of(next, told.end(), is_set), "no value is told that was not set");
  }

  // Of a key above that is deleted, nothing is told: those who hold the key below find that it is gone.
  bool is_deleted_above(const std::string& base) const {
    for (const auto& command : commands_) {
      if (command.command != Command::DeleteKey) continue;
      const std::string gone = fold_case(*Reference::subkey_path(batch_path_, command.name));
      if (gone != base && is_below(gone, base)) return true;
    }
    return false;
  }

  void do_again(const std::string& base, const std::vector<BatchCommand>& told) {
    if (is_deleted_above(base)) return;
    std::map<std::string, Values> keys;
    for (const auto& [path, key] : before_)
      if (is_below(base, path)) keys[path] = key.values;
    std::string current = base;
    const auto path_of_told = [&](const std::string& name) { return fold_case(*Reference::subkey_path(base, name)); };
    for (const auto& command : told) {
      const std::string name = fold_case(command.name);
      switch (command.command) {
        case Command::CreateKey: keys[current = path_of_told(command.name)]; break;
        case Command::DeleteKey: std::erase_if(keys, [&](const auto& key) { return is_below(path_of_told(command.name), key.first); }); break;
        case Command::SetValue: keys[current][name] = {command.name, static_cast<model::ValueType>(command.type), command.data}; break;
        case Command::DeleteValue: keys[current].erase(name); break;
        default: {
          const auto old = keys[current].find(name);
          require(old != keys[current].end(), "a value that is told as it was has been there");
          require(static_cast<std::uint32_t>(old->second.type) == command.type && old->second.data == command.data,
                  "a value is told as it was");
        }
      }
    }
    for (const auto& [path, key] : reference_.keys()) {
      if (!is_below(base, path)) continue;
      const Values& again = keys[path];
      require(again.size() == key.values.size(), "what is told makes the values that there are");
      for (const auto& [name, value] : key.values)
        require(again.count(name) == 1 && same(again.at(name), value), "what is told makes each value");
      keys.erase(path);
    }
    require(keys.empty(), "what is told deletes the keys that are gone");
  }

  store::Opened opened_ = store::open_memory();
  CountedRandom random_;
  StoppedClock clock_;
  model::Context context_{*opened_.store, random_, clock_};
  Reference reference_;
  Reference::Keys before_;
  std::optional<Held> held_[kHandles];
  std::unique_ptr<store::Watch> watch_;
  std::vector<BatchCommand> commands_;
  const std::vector<BatchCommand>* batch_ = nullptr;        // what this step has committed
  std::string batch_path_;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Input input(data, size);
  Play play;
  for (int steps = 0; !input.at_end() && steps < 40; ++steps) play.step(input);
  return 0;
}
