#include "model/faults/faults.hpp"

#include "../hosting/hosted.hpp"
#include "base/cause.hpp"
#include "model/top/rename.hpp"

namespace clus::model::test {
namespace {

class AskedFaults : public Hosted {
 protected:
  using Fault = faults::Fault;
  using FaultKind = faults::Kind;
  using Numbers = std::vector<std::uint32_t>;

  static Fault of_resource(const std::string& name, std::vector<std::string> nodes = {}) {
    return {.name = name, .step = faults::Step::Start, .nodes = std::move(nodes), .status = Error::GenFailure};
  }
  static Fault of_call(const std::string& call, std::vector<std::string> nodes = {}) {
    return {.kind = FaultKind::Phase, .name = call, .phase = 405, .nodes = std::move(nodes), .delay_ms = 1};
  }

  std::uint32_t ask(const FaultTarget& target, const Fault& fault) {
    const auto number = add_fault(context_, target, fault);
    EXPECT_EQ(number.error(), Error::None);
    return number ? *number : 0;
  }
  std::vector<Fault> listed(const FaultTarget& target) { return *list_faults(context_, target); }
  Numbers numbers(const FaultTarget& target) {
    Numbers all;
    for (const Fault& fault : listed(target)) all.push_back(fault.number);
    return all;
  }

  const FaultTarget c1_{cluster_, "C1"}, to_come_{{}, "C2"};
};

TEST_F(AskedFaults, a_fault_is_listed_whole_with_the_names_as_the_cluster_spells_them) {
  Fault fault = of_resource("aPP", {"n2.example.org"});
  fault.times = 2;
  fault.delay_ms = 0;
  fault.number = ask(c1_, fault);
  fault.name = "App";
  fault.id = app_;
  fault.nodes = {"N2"};
  EXPECT_TRUE(listed(c1_) == std::vector{fault});

  ask(c1_, {.kind = FaultKind::Type, .name = "generic service", .step = faults::Step::Stop, .hangs = true});
  EXPECT_EQ(listed(c1_).back().name, "Generic Service");
  ask(c1_, {.kind = FaultKind::Interface, .name = "n3 - ethernet"});
  EXPECT_EQ(listed(c1_).back().name, "N3 - Ethernet");
}

TEST_F(AskedFaults, a_fault_stays_with_its_resource_when_that_is_renamed) {
  ask(c1_, of_resource(app_));
  ASSERT_TRUE(rename_resource(context_, cluster_, app_, "Shop"));
  EXPECT_EQ(listed(c1_).at(0).name, "Shop");
}

TEST_F(AskedFaults, a_resource_that_is_named_by_its_id_may_be_renamed_during_the_add) {
  store_.before_commit = [&, is_first = true]() mutable {
    if (!std::exchange(is_first, false)) return;
    EXPECT_TRUE(rename_resource({inner(), random_, clock_}, cluster_, app_, "Shop"));
  };
  ask(c1_, of_resource(app_));
  EXPECT_EQ(numbers(c1_), Numbers{1});
}

TEST_F(AskedFaults, an_unknown_name_is_told_and_nothing_is_stored) {
  const struct {
    Fault fault;
    Error error = Error::None;
    const char* cause = nullptr;
  } rows[] = {
      {of_resource("Web"), Error::ResourceNotFound, "no resource \"Web\""},
      {of_resource("App", {"N1", "N9"}), Error::NodeNotFound, "no node \"N9\""},
      {{.kind = FaultKind::Type, .name = "T"}, Error::ResourceTypeNotFound, "no resource type \"T\""},
      {{.kind = FaultKind::Type, .name = "Generic Service\\Parameters"},
       Error::ResourceTypeNotFound,
       "no resource type"},
      {{.kind = FaultKind::Interface, .name = "I"}, Error::InterfaceNotFound, "no interface \"I\""},
      {{.kind = FaultKind::Network, .name = "W"}, Error::NetworkNotFound, "no network \"W\""},
      {of_call("evict", {"N9"}), Error::NodeNotFound, "no node \"N9\""},
      {of_call("add", {"N 4"}), Error::InvalidName, "\"N 4\""},
  };
  const Everything before = everything();
  for (const auto& row : rows) {
    EXPECT_EQ(add_fault(context_, c1_, row.fault).error(), row.error) << row.cause;
    EXPECT_NE(cause::kept_for(row.error).find(row.cause), std::string_view::npos) << row.cause;
  }
  EXPECT_EQ(everything(), before);
}

TEST_F(AskedFaults, a_node_that_is_to_be_added_need_not_be_known) {
  ask(c1_, of_call("add", {"N4"}));
  EXPECT_EQ(listed(c1_).at(0).nodes, std::vector<std::string>{"N4"});
}

TEST_F(AskedFaults, a_cluster_that_is_to_come_has_faults_under_its_name_but_none_of_networks) {
  EXPECT_EQ(add_fault(context_, to_come_, {.kind = FaultKind::Network, .name = "Lan"}).error(),
            Error::RpcServerUnavailable);
  const std::uint32_t number = ask(to_come_, of_call("create"));
  EXPECT_EQ(numbers({{}, "c2.example.org"}), Numbers{number});
  EXPECT_EQ(numbers(c1_), Numbers{});
  EXPECT_EQ(clear_faults(context_, c1_, {number}).error(), Error::NotFound);
  EXPECT_TRUE(clear_faults(context_, to_come_, {number}));
  EXPECT_FALSE(read(keys::faults_of_create("C2")));
}

TEST_F(AskedFaults, numbers_give_the_order_and_never_come_again) {
  ask(c1_, of_resource("App"));
  ask(to_come_, of_call("create"));
  ask(c1_, of_call("create"));
  EXPECT_EQ(numbers(c1_), (Numbers{1, 3}));
  ASSERT_TRUE(clear_faults(context_, c1_, {}));
  EXPECT_EQ(numbers(c1_), Numbers{});
  EXPECT_EQ(numbers(to_come_), Numbers{2});
  EXPECT_EQ(ask(c1_, of_resource("App")), 4U);
}

TEST_F(AskedFaults, a_clear_removes_all_that_it_names_or_none) {
  for (int i = 0; i < 3; ++i) ask(c1_, of_resource("App"));
  EXPECT_EQ(clear_faults(context_, c1_, {1, 4}).error(), Error::NotFound);
  EXPECT_EQ(numbers(c1_), (Numbers{1, 2, 3}));
  EXPECT_TRUE(clear_faults(context_, c1_, {3, 1, 1}));
  EXPECT_EQ(numbers(c1_), Numbers{2});
}

TEST_F(AskedFaults, none_of_it_needs_a_quorum) {
  ASSERT_TRUE(cut_quorum(context_, cluster_));
  EXPECT_EQ(ask(c1_, of_resource("App")), 1U);
  EXPECT_EQ(numbers(c1_), Numbers{1});
  EXPECT_TRUE(clear_faults(context_, c1_, {1}));
}

TEST_F(AskedFaults, a_cluster_that_is_still_being_created_says_so) {
  Plan plan = plan_of("C2", {"M1"});
  plan.given = (*reserve(context_, plan)).given;
  ASSERT_TRUE(form(context_, plan, all_up(plan)));
  EXPECT_EQ(add_fault(context_, {plan.cluster_id, "C2"}, of_call("add")).error(), Error::InvalidState);
  EXPECT_NE(cause::kept_for(Error::InvalidState).find("being created"), std::string_view::npos);
}

TEST_F(AskedFaults, there_is_a_limit) {
  set_faults(std::vector<Fault>(kMostFaults - 1, of_call("add")));
  ask(c1_, of_resource("App"));
  EXPECT_EQ(add_fault(context_, c1_, of_resource("App")).error(), Error::NoSystemResources);
}

TEST_F(AskedFaults, a_health_fault_reaches_what_is_online_until_it_is_cleared) {
  EXPECT_EQ(online_group(program(), cluster_, group_, {}).error(), Error::IoPending);
  pass(100);
  Fault fault = of_resource("App");
  fault.step = faults::Step::Health;
  ASSERT_TRUE(clear_faults(context_, c1_, {ask(c1_, fault)}));
  pass(5'000);
  EXPECT_EQ(app().state, S::Online);
  ask(c1_, fault);
  pass(5'000);
  EXPECT_EQ(app().state, S::Failed);
}

}  // namespace
}  // namespace clus::model::test
