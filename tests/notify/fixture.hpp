#pragma once
// A cluster in a store in memory, short ways to change it, and what a port that asks for everything is told of it.
#include "../model/fixture.hpp"
#include "event_text.hpp"
#include "model/registry/registry.hpp"
#include "model/state/objects/objects.hpp"
#include "notify/port.hpp"

namespace clus::notify::test {

using model::Record;
using model::Transaction;
namespace keys = model::keys;
using Texts = std::vector<std::string>;

// Cluster C1 of N1 and N2 with an address: the groups "Cluster Group", with two resources, and "Available Storage".
class NotifyTest : public model::test::ModelTest {
 public:
  NotifyTest() { plan_ = make(plan_of("C1", {"N1", "N2"}, {model::test::v4("10.0.0.10", "10.0.0.0")})); }

  using ModelTest::context_;
  using ModelTest::inner;

  const std::string& id() const { return plan_.cluster_id; }
  Source source() {
    return {inner(), id(), [this]() -> std::optional<std::int64_t> { return settle ? settle() : std::nullopt; }};
  }

  std::string core() const { return "Groups\\" + plan_.core_group_id; }
  std::string storage() const { return "Groups\\" + plan_.storage_group_id; }
  std::string address() const { return "Resources\\" + plan_.address_ids[0]; }
  std::string name_resource() const { return "Resources\\" + plan_.name_resource_id; }
  std::string network() const { return "Networks\\" + plan_.networks[0].id; }
  std::string interface() const { return "NetworkInterfaces\\" + plan_.interface_ids[0]; }

  std::string name_of(const std::string& id) const {
    if (id == "1") return "N1";
    if (id == "2") return "N2";
    if (id == plan_.core_group_id) return "Cluster Group";
    if (id == plan_.storage_group_id) return "Available Storage";
    for (const auto& [name, each] : set_ids)
      if (each == id) return name;
    return id;
  }
  Texts texts(const std::vector<Event>& events) const {
    return texts_of(events, [this](const std::string& id) { return name_of(id); });
  }

  // ---- changes, each in a transaction unless they are put into one ------------------------------------------------------

  using Change = std::function<void(Transaction&)>;
  void commit(const Change& change) {
    const Status done = model::run(context_, {keys::seq(id())}, [&](Transaction& tx) -> Status {
      change(tx);
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
  }

  std::string reg(const std::string& path) const { return keys::reg(id(), path); }

  void edit(Transaction& tx, const std::string& key, const std::function<void(Record&)>& how) {
    auto record = tx.read(key).value_or(Record{});
    how(record);
    tx.write(key, record);
  }
  void edit_key(const std::string& path, const std::function<void(Record&)>& how) {
    commit([&](Transaction& tx) { edit(tx, reg(path), how); });
  }
  void set_text(const std::string& path, const std::string& value, const std::string& text) {
    edit_key(path, [&](Record& record) { record.set_text(value, text); });
  }
  void make_key(const std::string& path, const std::string& leaf) {
    commit([&](Transaction& tx) { tx.write(reg(path), Record{leaf, {}}); });
  }
  void set_state(Transaction& tx, const std::string& resource_id, ResourceState state) {
    edit(tx, keys::run_resource(id(), resource_id),
         [&](Record& row) { row.set_number(model::value::kState, static_cast<std::uint32_t>(state)); });
  }

  model::registry::Key registry_key(const std::string& path) {
    const auto root = model::registry::open_root(context_, id());
    const auto opened = model::registry::create(context_, *root, path);
    EXPECT_EQ(opened.error(), Error::None) << path;
    return opened->key;
  }
  void set_value(const std::string& path, const std::string& value, const std::string& data) {
    EXPECT_EQ(model::registry::set_value(context_, registry_key(path), value, 3, data).error(), Error::None);
  }

  void set_security(const model::registry::Key& key, const std::string& descriptor) {
    const auto become = [&](const std::string&) -> Result<std::string> { return descriptor; };
    EXPECT_EQ(model::registry::change_security(context_, key, become).error(), Error::None);
  }

  const std::string& set_id(const std::string& name) const { return set_ids.at(name); }

  std::function<std::optional<std::int64_t>()> settle;
  std::map<std::string, std::string> set_ids;      // by name
  model::Plan plan_;
};

inline Registration all_changes(Version version, ObjectType type = ObjectType::None, std::uintptr_t key = 1) {
  Registration registration;
  if (version == Version::First) registration.changes = ~std::uint32_t{0};
  registration.type = type;
  if (version == Version::Second) registration.flags = ~std::uint64_t{0};
  registration.notify_key = key;
  return registration;
}

}  // namespace clus::notify::test
