// Batches: commands over one registry in one transaction, and the form in which those who follow batches see them.
#include <cstring>
#include <set>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/limits.hpp"
#include "model/registry/registry.hpp"
#include "model/registry/tree.hpp"

namespace clus::model::registry {
namespace {

// The row of a batch is a record whose values are the commands, each with one byte in front of its data.
constexpr unsigned kCarries = 0x80;        // the data is there

std::uint64_t number_of(const Value& value) {
  std::uint64_t number = 0;
  std::memcpy(&number, value.data.data(), value.data.size());    // little-endian, as everything here
  return number;
}

bool is_number(const Value& value) {
  return (value.type == ValueType::Number && value.data.size() == 4) ||
         (value.type == ValueType::BigNumber && value.data.size() == 8);
}

bool same_type(const Value& is, const BatchCommand& wanted) { return static_cast<std::uint32_t>(is.type) == wanted.type; }

// Numbers by their value, all else by its bytes; below 0, 0 or above. Of the same type.
int compare(const Value& is, const BatchCommand& wanted) {
  const Value other{is.name, is.type, wanted.data};
  if (is_number(is) && is_number(other)) return number_of(is) < number_of(other) ? -1 : number_of(is) > number_of(other);
  return is.data.compare(other.data);
}

// Values of different types are not equal, and neither is greater.
bool holds(const std::optional<Value>& value, const BatchCommand& condition) {
  if (condition.command == Command::ValueExists) return value.has_value();
  if (condition.command == Command::ValueNotExists) return !value;
  if (!value) return false;
  if (!same_type(*value, condition)) return condition.command == Command::IsNotEqual;
  const int order = compare(*value, condition);
  switch (condition.command) {
    case Command::IsEqual: return order == 0;
    case Command::IsNotEqual: return order != 0;
    case Command::IsGreater: return order > 0;
    default: return order < 0;
  }
}

class Runner {
 public:
  Runner(Tree& tree, const std::string& base) : tree_(tree), base_(base), current_(base) {}

  Status run(const BatchCommand& command) {
    read_bytes_ += (current_ ? *current_ : base_).size();
    switch (command.command) {
      case Command::CreateKey: return create(command.name);
      case Command::DeleteKey: return remove(command.name);
      case Command::SetValue: return set(command);
      case Command::DeleteValue: return unset(command.name);
      case Command::KeyExists:
      case Command::KeyNotExists: return check_key(command);
      default: return check_value(command);
    }
  }

  // A short command can make hundreds of keys, or read a large value. Such a batch ends long before its commit.
  Status check_work() const {
    if (tree_.made().keys > store::kMaxOps)
      return refuse_batch("The batch creates", limit::count(store::kMaxOps, "keys"));
    if (read_bytes_ + tree_.made().path_bytes <= kMaxReadBytes) return {};
    return refuse_batch("The paths of the batch and the values that its conditions read have", limit::mebibytes(kMaxReadBytes));
  }

  // Returns the implied value that this command is going to replace or delete.
  std::optional<Value> replaced_by(const BatchCommand& command) {
    const bool is_of_value = command.command == Command::SetValue || command.command == Command::DeleteValue;
    return is_of_value && current_ ? tree_.implied(*current_, command.name) : std::nullopt;
  }

 private:
  Status create(const std::string& name) {
    const auto path = subkey_path(base_, name);
    if (!path) return path.error();
    bool ignored = false;
    if (const Status made = tree_.make(*path, ignored); !made) return made;
    current_ = *path;
    return {};
  }

  Status remove(const std::string& name) {
    const auto path = subkey_path(base_, name);
    if (!path) return path.error();
    current_.reset();
    return tree_.exists(*path) ? tree_.remove(*path) : Status();
  }

  Status set(const BatchCommand& command) {
    if (!current_) return Error::InvalidParameter;
    if (const Status fits = check_value_size(command.name, command.data.size()); !fits) return fits;
    return tree_.set(*current_, {command.name, static_cast<ValueType>(command.type), command.data});
  }

  Status unset(const std::string& name) {
    if (!current_) return Error::InvalidParameter;
    const Status gone = tree_.unset(*current_, name);
    return gone.error() == Error::FileNotFound ? Status() : gone;
  }

  Status check_key(const BatchCommand& command) {
    const auto path = subkey_path(base_, command.name);
    if (!path) return path.error();
    return tree_.exists(*path) == (command.command == Command::KeyExists) ? Error::None : Error::ConditionFailed;
  }

  // "key\value" is a value of another key; there, what is behind the last backslash.
  Status check_value(const BatchCommand& command) {
    const auto cut = command.name.rfind('\\');
    const bool elsewhere = cut != std::string::npos;
    if (!elsewhere && !current_) return Error::InvalidParameter;
    const auto path = elsewhere ? subkey_path(base_, command.name.substr(0, cut)) : Result<std::string>(*current_);
    if (!path) return path.error();
    std::optional<Value> value;
    if (tree_.exists(*path)) value = tree_.value(*path, elsewhere ? command.name.substr(cut + 1) : command.name);
    if (value) read_bytes_ += value->data.size();
    return holds(value, command) ? Error::None : Error::ConditionFailed;
  }

  Tree& tree_;
  const std::string base_;
  std::optional<std::string> current_;     // none: after DeleteKey
  std::size_t read_bytes_ = 0;
};

bool changes(const BatchCommand& command) { return command.command <= Command::DeleteValue; }

std::string folded_path(const BatchCommand& command) { return fold_case(*subkey_path("", command.name)); }   // has been taken

using Paths = std::set<std::string, std::less<>>;

// Whether it is one of them, or lies below one.
bool is_within(const Paths& keys, std::string_view path) {
  while (!keys.contains(path)) {
    if (path.empty()) return false;
    const auto cut = path.rfind('\\');
    path = path.substr(0, cut == std::string_view::npos ? 0 : cut);
  }
  return true;
}

// Which commands must carry their data in the row of the batch: those whose value is gone at its end. The data of the
// others stands in the registry.
std::vector<bool> carriers(const std::vector<BatchCommand>& commands) {
  Paths paths{""};
  std::vector<const std::string*> keys;        // of each command, relative to the key of the batch
  for (const std::string* key = &*paths.begin(); const BatchCommand& command : commands) {
    if (command.command == Command::CreateKey) key = &*paths.insert(folded_path(command)).first;
    keys.push_back(key);
  }
  std::vector<bool> carries(commands.size(), false);
  std::set<std::pair<const std::string*, std::string>> set_later;
  Paths deleted_later;
  for (std::size_t i = commands.size(); i-- > 0;) {
    const BatchCommand& command = commands[i];
    if (command.command == Command::DeleteKey) deleted_later.insert(folded_path(command));
    if (command.command != Command::SetValue && command.command != Command::DeleteValue) continue;
    const bool last = set_later.emplace(keys[i], fold_case(command.name)).second;
    carries[i] = !last || is_within(deleted_later, *keys[i]);
  }
  return carries;
}

std::string encode_batch(const std::string& path, const std::vector<BatchCommand>& commands) {
  const auto carries = carriers(commands);
  Record row{path, {}};
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (!changes(commands[i])) continue;
    const auto mark = static_cast<unsigned>(commands[i].command) | (carries[i] ? kCarries : 0);
    row.values.push_back({commands[i].name, static_cast<ValueType>(commands[i].type),
                          std::string(1, static_cast<char>(mark)) + (carries[i] ? commands[i].data : std::string())});
  }
  return encode(row);
}

}  // namespace

Status commit_batch(Context context, const Key& key, const std::vector<BatchCommand>& commands, int& failed) {
  failed = -1;
  std::size_t bytes = 0;
  for (const BatchCommand& command : commands) bytes += command.name.size() + command.data.size();
  if (const Status fits = check_batch_size(commands.size(), bytes); !fits) return fits;
  int at = -1;
  const Status done = change(context, key, [&](Tree& tree) -> Status {
    at = -1;
    Runner runner(tree, key.path);
    Record replaced;
    std::size_t changed = 0;
    for (const BatchCommand& command : commands) {
      ++at;
      if (auto old = runner.replaced_by(command)) replaced.values.push_back({std::to_string(changed), old->type, std::move(old->data)});
      if (const Status ran = runner.run(command); !ran) return ran;
      if (const Status fits = runner.check_work(); !fits) {
        at = -1;      // no single command is to blame
        return fits;
      }
      if (changes(command)) ++changed;
    }
    if (changed != 0) tree.write_batch(encode_batch(key.path, commands), replaced);
    at = -1;
    return {};
  }, {keys::batch(key.cluster_id)});     // of which the store is to know what it replaces
  if (!done) failed = at;
  return done;
}

std::string replaced_values_key(std::string_view cluster_id) { return keys::batch(cluster_id) + "/replaced"; }

std::optional<Batch> read_batch_row(std::string_view bytes) {
  auto row = decode(bytes);
  if (!row) return std::nullopt;
  Batch batch{std::move(row->name), {}, {}};
  for (Value& value : row->values) {
    if (value.data.empty()) return std::nullopt;
    const unsigned mark = static_cast<unsigned char>(value.data[0]);
    batch.commands.push_back({static_cast<Command>(mark & ~kCarries), std::move(value.name),
                              static_cast<std::uint32_t>(value.type), value.data.substr(1)});
    batch.carries.push_back((mark & kCarries) != 0);
  }
  return batch;
}

}  // namespace clus::model::registry
