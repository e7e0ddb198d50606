// A released library knows no orders, and shares a cluster with today's: in a state folder, or on the site that CLUS_SITE names.
#include <chrono>
#include <cstdlib>
#include <memory>
#include <thread>

#include "../files.hpp"
#include "engine/stored_faults.hpp"
#include "faults/conditions.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/reports.hpp"
#include "model/keys.hpp"
#include "model/state/objects/object_names.hpp"
#include "program.hpp"

namespace clus::old_version {
namespace {

using namespace std::chrono_literals;

constexpr char kOnline[] = "2", kOffline[] = "3", kFailed[] = "4", kOnlinePending[] = "129";

class SharedOrders : public testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (!is_built(GetParam())) GTEST_SKIP() << "no old library: see old_version.library_" << GetParam();
    if (const char* const site = std::getenv("CLUS_SITE"))
      setenv("CLUSAPI_CONFIG", (std::string(site) + "/simulated.json").c_str(), 1);
    environment_ = config::system_environment();
    environment_.state_dir = state_;
    old_ = std::make_unique<Program>(GetParam(), state_, "old");
    new_ = std::make_unique<Program>("", state_, "new");
    ASSERT_EQ(old_->ask("create " + cluster_), "ok");
    ASSERT_EQ(old_->ask("role"), "ok");
    ASSERT_EQ(new_->ask("open " + cluster_), "ok");
    engine_ = *engine::Engine::open(environment_);
    cluster_id_ = *engine_->find(cluster_);
    app_ = (*model::find_object(engine_->model(), cluster_id_, model::ObjectKind::Resource, "App"))->name;
  }

  static bool sees(Program& program, const std::string& state) {
    const auto end = std::chrono::steady_clock::now() + 2min;
    while (program.ask("state") != state && std::chrono::steady_clock::now() < end) std::this_thread::sleep_for(10ms);
    return std::chrono::steady_clock::now() < end;
  }

  // Lets the old library look for longer than any simulated start or restart takes.
  void expect_kept(const std::string& state) {
    ASSERT_TRUE(sees(*old_, state));
    for (int i = 0; i < 20; ++i) {
      std::this_thread::sleep_for(50ms);
      ASSERT_EQ(old_->ask("state"), state);
    }
    for (const char* command : {"offline", "online", "move", "fail"}) EXPECT_EQ(old_->ask(command), "5023") << command;
    EXPECT_EQ(old_->ask("state"), state);
  }

  // No program can hand over a type that is built in, but the model does not mind. This process is the supervisor.
  void host_app() {
    supervisor_ = *engine_->setup().owners.hold(cluster_);
    const model::DllOffer offer{cluster_, {{"Generic Service"}}};
    ASSERT_TRUE(model::hand_to_dlls(engine_->model(), cluster_id_, offer, model::MissingTypes::Stay));
  }

  void report(Error status) {
    const auto found = model::read_dll_resources(engine_->model(), cluster_id_, model::Reach::AllClusters);
    ASSERT_TRUE(found && found->dll_resources.at(app_)->order.is_open());
    ASSERT_TRUE(
        model::report(engine_->model(), cluster_id_, app_, {found->dll_resources.at(app_)->order.number, status}));
  }

  static inline int made_ = 0;
  const test::Folder folder_;
  const std::string state_ = test::utf8(folder_ / "state"), cluster_ = "k" + std::to_string(++made_) + "x";
  config::Environment environment_;
  std::unique_ptr<Program> old_, new_;
  std::shared_ptr<engine::Engine> engine_;
  std::unique_ptr<store::Owners::Hold> supervisor_;
  std::string cluster_id_, app_;
};
INSTANTIATE_TEST_SUITE_P(with, SharedOrders, testing::Values("6cacc0e", "e3a016d"),
                         [](const auto& row) { return row.param; });

TEST_P(SharedOrders, each_library_ends_the_simulated_starts_and_stops_of_the_other) {
  for (auto [commands, looks] : {std::pair(old_.get(), new_.get()), std::pair(new_.get(), old_.get())}) {
    ASSERT_EQ(commands->ask("online"), "997");
    ASSERT_TRUE(sees(*looks, kOnline));
    ASSERT_EQ(commands->ask("offline"), "997");
    ASSERT_TRUE(sees(*looks, kOffline));
  }
}

TEST_P(SharedOrders, a_start_that_the_old_library_begins_meets_a_stored_fault) {
  const faults::Fault fault{.name = "App", .step = faults::Step::Start, .status = Error::GenFailure};
  ASSERT_TRUE(engine::add_fault(environment_, cluster_, fault));
  ASSERT_EQ(old_->ask("online"), "997");
  EXPECT_TRUE(sees(*new_, kFailed));
  EXPECT_EQ(old_->ask("write 1"), "ok") << "faults do not keep it out";
}

class SharedFunctionFaults : public SharedOrders {};
INSTANTIATE_TEST_SUITE_P(with, SharedFunctionFaults, testing::Values("f502526"),
                         [](const auto& row) { return row.param; });

TEST_P(SharedFunctionFaults, a_library_that_knows_no_conditions_neither_triggers_nor_loses_a_fault_with_some) {
  faults::Fault fault{.kind = faults::Kind::Function, .name = "OfflineClusterGroup", .status = Error::GenFailure};
  faults::set_conditions(fault, {.object = "Web"});
  ASSERT_TRUE(engine::add_fault(environment_, cluster_, fault));
  ASSERT_TRUE(engine::add_fault(
      environment_, cluster_,
      {.kind = faults::Kind::Function, .name = "MoveClusterGroup", .times = 1, .status = Error::GenFailure}));
  EXPECT_EQ(old_->ask("move"), "31") << "which makes it write the faults";
  EXPECT_EQ(old_->ask("offline"), "0");
  EXPECT_EQ(new_->ask("offline"), "31");
}

TEST_P(SharedOrders, the_old_library_cannot_turn_an_order_that_waits_for_a_report_into_online) {
  host_app();
  ASSERT_EQ(new_->ask("online"), "997");
  expect_kept(kOnlinePending);
  report(Error::None);
  EXPECT_TRUE(sees(*old_, kOnline)) << "it still reads";
}

TEST_P(SharedOrders, the_old_library_does_not_restart_a_resource_that_has_a_runner) {
  host_app();
  ASSERT_EQ(new_->ask("online"), "997");
  report(Error::GenFailure);
  report(Error::None);
  expect_kept(kFailed);
  EXPECT_TRUE(sees(*new_, kOnlinePending));
}

TEST_P(SharedOrders, the_old_library_does_not_take_a_group_for_online_whose_loss_is_in_the_backlog) {
  ASSERT_EQ(new_->ask("online"), "997");
  ASSERT_TRUE(sees(*old_, kOnline));
  model::Context killed = engine_->model();
  killed.rows_at_once = 1;
  ASSERT_TRUE(model::run(killed, {model::keys::seq(cluster_id_)}, [&](model::Transaction& tx) {
    model::Hosting hosting(tx, killed, cluster_id_);
    std::set<failover::NodeNumber> all;
    for (const failover::Node& node : hosting.world().nodes) all.insert(node.number);
    hosting.nodes_are_gone(all);
    return Status();
  }));
  if (std::getenv("CLUS_SITE") == nullptr) {  // whose keeper may finish the work
    EXPECT_NE(old_->ask("state"), kOnline);
    EXPECT_EQ(old_->ask("offline"), "OpenClusterGroup: error 1722");
  }
  EXPECT_TRUE(sees(*new_, kOnline));
  EXPECT_TRUE(sees(*old_, kOnline));
  EXPECT_EQ(old_->ask("offline"), "997");
}

}  // namespace
}  // namespace clus::old_version
