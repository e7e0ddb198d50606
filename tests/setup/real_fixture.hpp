#pragma once
// Machines that have a runner and interfaces. The runners answer whenever a call waits, and time never does.
#include "machines_fixture.hpp"
#include "model/hosting/assignments.hpp"
#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/status.hpp"

namespace clus::setup::test {

class LinkWithHook final : public WaitingLink {
 public:
  LinkWithHook(HandClock& clock, std::function<void()> hook) : inner_(clock), hook_(std::move(hook)) {}

  void ask(const Question& question) override { inner_.ask(question); }
  void arm(const membership::Event& event, Millis delay_ms) override { inner_.arm(event, delay_ms); }
  bool answers_at_once(const std::vector<std::string>&) const override { return true; }
  membership::Event next() override {
    hook_();
    return inner_.next();
  }

 private:
  ScriptedLink inner_;
  const std::function<void()> hook_;
};

inline model::MachineAddress on(const std::string& adapter, const std::string& address, std::uint32_t prefix = 24,
                                bool has_carrier = true) {
  return {adapter, parse_ip(address).value(), prefix, has_carrier};
}

class RealTest : public MachinesTest {
 protected:
  using Texts = std::vector<std::string>;

  RealTest() {
    equip("A", {on("eth0", "10.0.0.1")});
    equip("B", {on("eth0", "10.0.0.2")});
    equip("C", {on("enp1s0", "10.0.0.3")});
  }

  void put(const std::string& key, const std::string& value) {
    EXPECT_TRUE(inner().txn({.then = {store::Put{key, value}}}));
  }
  void erase(const std::string& key) { EXPECT_TRUE(inner().txn({.then = {store::Delete{key}}})); }

  static model::Shift shift(const std::string& machine, bool is_open = true) {
    return {machine, "shift of " + machine, is_open};
  }
  void publish(const std::string& machine, const std::vector<model::MachineAddress>& addresses) {
    put(model::keys::interfaces(machine), model::encode_interfaces(machine, addresses));
  }
  void equip(const std::string& machine, const std::vector<model::MachineAddress>& addresses) {
    arrive(machine);
    put(model::keys::shift(machine), model::encode_shift(shift(machine)));
    publish(machine, addresses);
  }

  void let_runners_answer() {
    for (const char* machine : {"A", "B", "C"}) {
      const auto asked = model::read_assignments(context_, shift(machine));
      ASSERT_TRUE(asked);
      for (const model::Assignment& assignment : asked->assignments) {
        if (assignment.task == failover::Task::None) continue;
        model::Answer answer{{assignment.order}};
        if (assignment.task == failover::Task::Start && !start_(machine, assignment, answer)) continue;
        ASSERT_TRUE(model::answer(context_, shift(machine), assignment, answer));
      }
    }
  }

  LinkWithHook waiting_link() {
    return {clock_, [this] {
              if (meanwhile_) meanwhile_();
              let_runners_answer();
            }};
  }

  Error create_with(std::vector<IpEntry> addresses, const Progress& progress = {}, Texts nodes = {"A", "B", "C"}) {
    CreateRequest request;
    request.name = "C1";
    request.nodes = std::move(nodes);
    request.addresses = std::move(addresses);
    LinkWithHook link = waiting_link();
    const auto made = create_cluster(site(), link, request, progress);
    if (made) id_ = *made;
    return made.error();
  }

  Result<std::uint32_t> add(const std::string& node) {
    LinkWithHook link = waiting_link();
    return add_node(site(), link, id_, node, {});
  }

  model::Record object(model::ObjectKind kind, const std::string& name) {
    const auto found = model::find_object(context_, id_, kind, name);
    EXPECT_TRUE(found && *found) << name;
    return found ? found->value_or(model::Record{}) : model::Record{};
  }

  // "A - eth0: 10.0.0.1 on Cluster Network 1"
  Texts interfaces() {
    Texts all;
    for (const auto& [key, value] : everything()) {
      if (!key.starts_with(model::keys::reg_objects(id_, model::ObjectKind::Interface))) continue;
      const model::Record record = model::decode(value).value();
      std::string text = record.text("Name") + ":";
      for (const char* list : {"IPv4Addresses", "IPv6Addresses"})
        for (const std::string& address : record.list(list)) text += " " + address;
      all.push_back(text + " on " + object(model::ObjectKind::Network, record.text("Network")).text("Name"));
    }
    std::ranges::sort(all);
    return all;
  }

  // Returns whether the runner reports.
  std::function<bool(const std::string& machine, const model::Assignment&, model::Answer&)> start_ = [](auto&&...) {
    return true;
  };
  std::function<void()> meanwhile_;
};

}  // namespace clus::setup::test
