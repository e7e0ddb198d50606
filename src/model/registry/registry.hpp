#pragma once
// The cluster registry as programs change it: keys and values by path, and batches of commands, each call one transaction.
// What a key holds is read through registry/key_reader.hpp.
//
// A key is a record with its values. From kInlineBytes (state/key_values.hpp) on further values stand in rows of their own, so
// that a change costs the same however many there are; a value stays where it has come to stand. The record is written with each
// of them, for its time: it is kept small. Objects of a cluster are read from their records: all values of the root, the keys that
// hold objects, the keys of objects and their Parameters are in the record, whatever its size.
//
// Programs also see values and a key that are not stored: registry/implied.hpp.
//
// The root, the keys that hold objects and the keys of objects come and go with the objects only (AccessDenied).
#include <string>
#include <string_view>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model::registry {

inline constexpr std::size_t kMaxKeyName = 255, kMaxValueName = 16'383;   // characters
inline constexpr std::size_t kMaxDepth = 512;                             // levels
inline constexpr std::size_t kMaxData = 4u << 20;                         // bytes of one value

// One key as it was when it was opened: one that is deleted and made again is another.
struct Key {
  std::string cluster_id;
  std::string path;              // as it was asked for; empty: the root
  store::Revision created = 0;   // of its anchor, see registry/implied.hpp
};

// The path of a subkey, whose text may be empty (the key itself). BadPathname: it begins with a backslash, or a name in it is
// empty. InvalidParameter: a name is too long, or there are too many. InvalidName: a control character.
Result<std::string> subkey_path(const std::string& path, std::string_view subkey);

// KeyDeleted: `key` is no more, here and below.
Status check(Context context, const Key& key);

// FileNotFound: there is no such subkey.
Result<Key> open(Context context, const Key& key, std::string_view subkey);
Result<Key> open_root(Context context, const std::string& cluster_id);

// Opens it, and makes it with all keys above it if it is not there.
struct Opened { Key key; bool is_new = false; };
Result<Opened> create(Context context, const Key& key, std::string_view subkey);

// FileNotFound; AccessDenied: it has subkeys, or is a key of the cluster itself.
Status remove(Context context, const Key& key, std::string_view subkey);

// InvalidParameter: the name is too long. NoSystemResources: more than kMaxData.
Status set_value(Context context, const Key& key, const std::string& name, std::uint32_t type, std::string data);
// FileNotFound
Status remove_value(Context context, const Key& key, const std::string& name);

// ---- security -----------------------------------------------------------------------------------------------------

// The self-relative descriptor of the key, of the nearest key above that has one, or nothing when none has.
Result<std::string> security(Context context, const Key& key);
// `edit` makes the key's own out of it.
Status change_security(Context context, const Key& key,
                       const std::function<Result<std::string>(const std::string& kept)>& edit);

// ---- batches ------------------------------------------------------------------------------------------------------

// CLUSTER_REG_COMMAND
enum class Command : std::uint32_t {
  SetValue = 1, CreateKey = 2, DeleteKey = 3, DeleteValue = 4, ValueDeleted = 6, ReadValue = 8, ReadError = 9,
  ValueExists = 11, ValueNotExists = 12, IsEqual = 13, IsNotEqual = 14, IsGreater = 15, IsLess = 16, KeyExists = 17,
  KeyNotExists = 18,
};

struct BatchCommand {
  Command command = Command::SetValue;
  std::string name;              // of a value or a key; in a condition about a value also "key\value"
  std::uint32_t type = 0;
  std::string data;
  bool operator==(const BatchCommand&) const = default;
};

inline constexpr std::size_t kMaxCommands = 16'000, kMaxBatchBytes = 6u << 20;

// All or nothing. Values are of the key that CreateKey has named last, at first of `key`; the names of keys are relative to
// `key`. After DeleteKey there is none until CreateKey (InvalidParameter). Deleting what is not there is no failure.
// ConditionFailed: a condition does not hold. NoSystemResources: more than fits into one transaction. `failed`: the command that was to blame, from 0, or -1.
Status commit_batch(Context context, const Key& key, const std::vector<BatchCommand>& commands, int& failed);

// A batch as it was committed: what the row keys::batch() holds.
struct Batch {
  std::string path;              // of the key it is relative to
  std::vector<BatchCommand> commands;   // without the conditions
  std::vector<bool> carries;     // of each command: its data is here; else what it has set stands in the registry since
};
std::optional<Batch> read_batch_row(std::string_view bytes);

// The log of changes has no implied values. So a batch that replaces or deletes some also writes the row with this key: a record
// of these values, each named by the decimal index of its command in Batch::commands.
std::string replaced_values_key(std::string_view cluster_id);

}  // namespace clus::model::registry
