// The keeper of a real cluster.
#include "../setup/machines_fixture.hpp"
#include "base/cause.hpp"
#include "keeper/keeper.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/assignments.hpp"
#include "model/resources/resources.hpp"

namespace clus::keeper {
namespace {

// Its count also moves without an event, as that of a copy does with each renewal.
class RenewedStore final : public store::Store {
 public:
  explicit RenewedStore(store::Store& inner) : inner_(inner) {}

  Result<store::TxnResult> txn(const store::Txn& txn) override { return ++requests, inner_.txn(txn); }
  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    return ++requests, inner_.range(query, at);
  }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return inner_.watch(std::move(key), std::move(end), from);
  }
  Status compact(store::Revision revision) override { return inner_.compact(revision); }
  std::uint64_t change_count() const noexcept override { return inner_.change_count() + renewals; }

  unsigned renewals = 0, requests = 0;

 private:
  store::Store& inner_;
};

class RealKeeper : public setup::test::MachinesTest {
 protected:
  static constexpr char kEverybody[] = "1 A Up, 2 B Up, 3 C Up", kOthers[] = "1 A Down, 2 B Up, 3 C Up";

  void SetUp() override {
    put(kKeeperKey, "A 1");
    ASSERT_EQ(form(), Error::None);
    auto row = model::decode(inner().range({.key = model::keys::cluster(id_)})->kvs.front().value);
    row->set_number(model::kRealValue, 1);
    put(model::keys::cluster(id_), model::encode(*row));
    for (const char* machine : {"A", "B", "C"}) open(machine);
    ASSERT_EQ(step(), kEverybody);
    const std::string group = *model::create_group(context_, id_, "Web", 9'999, 1);
    app_ = *model::create_resource(context_, id_, group, "App", "Generic Service", false);
    ASSERT_EQ(model::online_group(context_, id_, group, {}).error(), Error::IoPending);
    ASSERT_EQ(step(), kEverybody);
  }

  void put(const std::string& key, const std::string& bytes) {
    EXPECT_TRUE(inner().txn({.then = {store::Put{key, bytes}}}));
  }
  static model::Shift shift(const std::string& machine, const std::string& life = "1") {
    return {machine, machine + life, true};
  }
  void open(const std::string& machine, const std::string& life = "1") {
    put(model::keys::shift(machine), model::encode_shift(shift(machine, life)));
  }
  void close(const std::string& machine) {
    put(model::keys::shift(machine), model::encode_shift({machine, machine + "1", false}));
  }

  // Makes one round, and returns the nodes afterwards.
  std::string step(Millis after_ms = 0) {
    clock_.advance_to(clock_.now() + after_ms);
    EXPECT_EQ(keeper_.round().error(), Error::None);
    return members(id_);
  }
  std::string wait_long() {
    for (int i = 0; i < 100; ++i) step(100);
    return members(id_);
  }
  std::vector<model::Assignment> assignments(const std::string& machine, const std::string& life = "1") {
    return model::read_assignments(context_, shift(machine, life))->assignments;
  }

  std::string app_;
  RenewedStore renewed_{store_};
  Keeper keeper_{{renewed_, random_, clock_, [this] { return clock_.now(); }, [this] { return config_; }}, "A 1"};
};

TEST_F(RealKeeper, a_closed_shift_gives_its_orders_to_another_in_the_same_round) {
  ASSERT_EQ(assignments("A").size(), 1U);
  close("A");
  EXPECT_EQ(step(), kOthers);
  EXPECT_EQ(assignments("B").size() + assignments("C").size(), 1U);
  EXPECT_EQ(wait_long(), kOthers);
  EXPECT_EQ(model::bring_nodes_up(context_, id_, {1}).error(), Error::NodeUnreachable);
  EXPECT_NE(cause::kept_for(Error::NodeUnreachable).find("runner of A"), std::string::npos);
  open("A", "2");
  EXPECT_EQ(step(), kEverybody);
}

TEST_F(RealKeeper, an_open_shift_needs_no_alive_key) {
  vanish("A");
  EXPECT_EQ(wait_long(), kEverybody);
}

TEST_F(RealKeeper, a_replaced_shift_is_down_and_then_up_without_a_rest) {
  open("A", "2");
  EXPECT_EQ(step(), kOthers);
  EXPECT_EQ(keeper_.rest_ms(), 0);
  EXPECT_EQ(step(), kEverybody);
  EXPECT_TRUE(assignments("A", "2").empty());
  step();
  EXPECT_GT(keeper_.rest_ms(), 0);
}

TEST_F(RealKeeper, shifts_that_are_closed_together_take_the_quorum) {
  close("A");
  close("B");
  EXPECT_EQ(step(), "1 A Down, 2 B Down, 3 C Up");
  EXPECT_FALSE(model::read_view(context_, id_)->quorum);
  EXPECT_TRUE(assignments("C").empty());
}

TEST_F(RealKeeper, a_node_that_was_taken_down_stays_so_in_a_new_shift_until_its_machine_reboots) {
  ASSERT_TRUE(model::take_nodes_down(context_, id_, {1}));
  open("A", "2");
  EXPECT_EQ(wait_long(), kOthers);
  arrive("A", {.boot = "second"});
  EXPECT_EQ(step(), kEverybody);
}

TEST_F(RealKeeper, a_boot_that_is_told_after_its_shift_is_only_noted) {
  arrive("A", {.boot = "second"});
  EXPECT_EQ(step(), kEverybody);
  ASSERT_TRUE(model::take_nodes_down(context_, id_, {1}));
  EXPECT_EQ(step(), kOthers);
}

TEST_F(RealKeeper, a_machine_without_a_runner_follows_its_alive_key) {
  ASSERT_TRUE(inner().txn({.then = {store::Delete{model::keys::shift("A")}}}));
  EXPECT_EQ(step(), kEverybody);
  vanish("A");
  EXPECT_EQ(step(), kEverybody);
  EXPECT_EQ(wait_long(), kOthers);
}

TEST_F(RealKeeper, a_restart_is_ordered_at_its_time) {
  for (const Error status : {Error::GenFailure, Error::None}) {
    const model::Assignment assignment = assignments("A").at(0);
    ASSERT_TRUE(model::answer(context_, shift("A"), assignment, {{assignment.order, status}}));
  }
  step(130);
  EXPECT_EQ(keeper_.rest_ms(), 370);
  EXPECT_TRUE(assignments("A").empty());
  step(370);
  EXPECT_EQ(assignments("A").size(), 1U);
}

TEST_F(RealKeeper, renewals_make_it_read_nothing) {
  const unsigned before = renewed_.requests;
  ++renewed_.renewals;
  step(100);
  EXPECT_EQ(renewed_.requests, before);
}

TEST_F(RealKeeper, a_node_is_down_as_soon_as_its_shift_is_ending) {
  put(model::keys::shift("A"), model::encode_shift({"A", "A1", true, true}));
  EXPECT_EQ(step(), kOthers);
  EXPECT_EQ(wait_long(), kOthers);
  open("A", "2");
  EXPECT_EQ(step(), kEverybody);
}

}  // namespace
}  // namespace clus::keeper
