#pragma once
// A cluster with two nodes and an address, and short ways into its registry.
#include "base/text.hpp"
#include "model/registry/key_reader.hpp"
#include "model/registry/registry.hpp"
#include "fixture.hpp"

namespace clus::model::test {

using Names = std::vector<std::string>;
using registry::BatchCommand;
using registry::Command;
using registry::Key;
using registry::KeyReader;

class RegistryTest : public ModelTest {
 protected:
  RegistryTest() { plan_ = make(plan_of("C1", {"N1", "N2"}, {v4("10.0.0.10", "10.0.0.0")})); }

  const std::string& id() const { return plan_.cluster_id; }

  Key root() {
    const auto key = registry::open_root(context_, id());
    EXPECT_EQ(key.error(), Error::None);
    return key ? *key : Key{};
  }
  Key made(const std::string& path) { return made(root(), path); }
  Key made(const Key& above, const std::string& subkey) {
    const auto opened = registry::create(context_, above, subkey);
    EXPECT_EQ(opened.error(), Error::None) << subkey;
    return opened ? opened->key : Key{};
  }
  Error open_error(const std::string& path) { return registry::open(context_, root(), path).error(); }

  Error set(const Key& key, const std::string& name, const std::string& data, ValueType type = ValueType::Binary) {
    return registry::set_value(context_, key, name, static_cast<std::uint32_t>(type), data).error();
  }
  Error unset(const Key& key, const std::string& name) { return registry::remove_value(context_, key, name).error(); }

  Error protect(const Key& key, const std::string& descriptor) {
    return registry::change_security(context_, key, [&](const std::string&) { return Result<std::string>(descriptor); }).error();
  }

  // The data of a value, or what went wrong: "error 2".
  std::string get(const Key& key, const std::string& name) {
    const auto value = KeyReader(key).value(context_, name);
    return value ? (*value)->data : "error " + std::to_string(to_win32(value.error()));
  }

  template <class At>
  Names names(At at) {
    Names all;
    for (std::size_t i = 0;; ++i) {
      const auto item = at(i);
      if (item) {
        all.push_back(item->name);
        continue;
      }
      EXPECT_EQ(item.error(), Error::NoMoreItems);
      return all;
    }
  }
  Names values_of(KeyReader& reader) { return names([&](std::size_t i) { return reader.value_at(context_, i); }); }
  Names subkeys_of(KeyReader& reader) { return names([&](std::size_t i) { return reader.subkey_at(context_, i); }); }
  Names values_of(const Key& key) { KeyReader reader(key); return values_of(reader); }
  Names subkeys_of(const Key& key) { KeyReader reader(key); return subkeys_of(reader); }

  Record record_of(const Key& key) { return read(keys::reg(id(), key.path)).value_or(Record{}); }
  std::size_t values_apart(const Key& key) {
    const std::string prefix = keys::reg_values(id(), key.path);
    return inner().range({prefix, store::prefix_end(prefix)})->count;
  }

  Names stored_keys() {
    Names all;
    for (const auto& [key, value] : everything()) all.push_back(key);
    return all;
  }

  Error commit(const Key& key, const std::vector<BatchCommand>& commands) {
    failed_ = kUntold;
    return registry::commit_batch(context_, key, commands, failed_).error();
  }

  static constexpr int kUntold = -77;
  Plan plan_;
  int failed_ = kUntold;
};

// ---- commands -----------------------------------------------------------------------------------------------------

constexpr auto kBinary = static_cast<std::uint32_t>(ValueType::Binary);

inline BatchCommand key_created(const std::string& name) { return {Command::CreateKey, name, 0, {}}; }
inline BatchCommand key_deleted(const std::string& name) { return {Command::DeleteKey, name, 0, {}}; }
inline BatchCommand value_set(const std::string& name, const std::string& data, std::uint32_t type = kBinary) {
  return {Command::SetValue, name, type, data};
}
inline BatchCommand value_deleted(const std::string& name) { return {Command::DeleteValue, name, 0, {}}; }
inline BatchCommand condition(Command command, const std::string& name, const std::string& data = {},
                              std::uint32_t type = kBinary) {
  return {command, name, type, data};
}

}  // namespace clus::model::test
