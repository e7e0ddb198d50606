#include "base/cause.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "real_fixture.hpp"

namespace clus::setup::test {
namespace {

class RealCreate : public RealTest {
 protected:
  model::Record cluster_row() { return read(model::keys::cluster(id_)).value_or(model::Record{}); }
  std::string id_of(const std::string& resource) { return object(model::ObjectKind::Resource, resource).name; }
  model::ResourceStatus status_of(const std::string& resource) {
    return *model::resource_status(context_, id_, id_of(resource));
  }
  model::Record parameters_of(const std::string& resource) {
    return read(model::keys::reg_parameters(id_, id_of(resource))).value_or(model::Record{});
  }

  Texts addresses_of_name(const std::string& machine) {
    const auto asked = model::read_assignments(context_, shift(machine));
    for (const model::Assignment& assignment : asked->assignments)
      if (assignment.spec.type == "Network Name") return assignment.spec.name.addresses;
    return {};
  }

  std::uint32_t failovers_of_core_group() {
    const std::string group_id = object(model::ObjectKind::Group, "Cluster Group").name;
    return read(model::keys::run_group(id_, group_id)).value().number(model::value::kFailures);
  }

  bool was_told(const std::string& start, const std::string& words) const {
    return std::ranges::any_of(lines_, [&](const std::string& line) {
      return line.starts_with(start) && line.find(words) != std::string::npos;
    });
  }

  void fail_addresses(const std::function<bool(const std::string& machine, const model::Assignment&)>& where,
                      Error status) {
    start_ = [where, status](const std::string& machine, const model::Assignment& assignment, model::Answer& answer) {
      if (assignment.spec.type != "Network Name" && where(machine, assignment))
        answer.report = {assignment.order, status, "Run clusnode allow on " + machine + "."};
      return true;
    };
  }

  void run_outdated_daemon(const std::string& machine) { arrive(machine, {.boot = "first", .version = "0.7.0"}); }

  // The runner of a machine frees its lock so much later, or never.
  void hold_lock(const std::string& machine, std::optional<Millis> for_ms) {
    put(lock_, model::encode_shift(shift(machine)));
    if (!for_ms) return;
    meanwhile_ = [this, until_ms = clock_.now() + *for_ms] {
      if (clock_.now() >= until_ms) erase(lock_);
    };
  }

  const std::string lock_ = std::string(model::keys::kLocks) + "address/10.0.0.100";
  const std::vector<IpEntry> address_{{"10.0.0.100", 24}};
};

TEST_F(RealCreate, one_runner_makes_the_cluster_real_from_its_first_write) {
  for (const char* machine : {"A", "C"}) erase(model::keys::shift(machine));
  bool was_real = false;
  at_line_ = [&](const ProgressLine& line) {
    if (line.phase != Phase::Initialize || line.mark != Mark::End) return;
    const auto name = read(model::keys::name("C1")).value();
    was_real = model::is_real(read(model::keys::cluster(name.text(model::value::kCluster))).value());
  };
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_TRUE(was_real);
  EXPECT_EQ(members(id_), "1 A Up, 2 B Up, 3 C Up");
  EXPECT_EQ(status_of("Cluster Name").owner, "B");
  EXPECT_EQ(failovers_of_core_group(), 0U);
}

TEST_F(RealCreate, the_cluster_has_its_hold_time_and_is_stored_as_complete) {
  ASSERT_EQ(create_with({}), Error::None);
  const model::Record root = read(model::keys::reg(id_, "")).value();
  EXPECT_EQ(root.number("SameSubnetDelay"), 500U);
  EXPECT_EQ(root.number("SameSubnetThreshold"), 10U);
  EXPECT_EQ(cluster_row().number(model::value::kStage), static_cast<std::uint32_t>(model::Stage::Complete));
}

TEST_F(RealCreate, the_last_phase_names_the_witness_and_warns_of_a_voter_that_is_down) {
  model::Record voters;
  model::put_voters(voters, {{"A", "B", "C"}, {"C"}});
  put(std::string(model::keys::kVoters), model::encode(voters));
  ASSERT_EQ(create_with(address_, recorder(), {"A", "B"}), Error::None);
  EXPECT_TRUE(reported("report 206 File Share Witness represents the vote of C."));
  EXPECT_TRUE(was_told("report 206", "it needs 2 of 3. Bring back C. warning"));
}

TEST_F(RealCreate, runners_of_other_machines_leave_it_simulated_and_one_commit) {
  arrive("D");
  run_outdated_daemon("B");
  ASSERT_EQ(create_with(address_, {}, {"D"}), Error::None);
  EXPECT_FALSE(model::is_real(cluster_row()));
  EXPECT_EQ(store_.commits, 1U);
}

TEST_F(RealCreate, the_configuration_may_ask_for_simulated_resources) {
  config_.clusnode.simulates_resources = true;
  ASSERT_EQ(create_with(address_), Error::None);
  EXPECT_FALSE(model::is_real(cluster_row()));
  EXPECT_EQ(interfaces().front(), "A - Ethernet: 10.0.0.254 on Cluster Network 1");
}

TEST_F(RealCreate, older_daemons_anywhere_in_the_site_are_named_and_nothing_is_written) {
  run_outdated_daemon("B");
  run_outdated_daemon("X");
  vanish("X");
  EXPECT_EQ(create_with(address_), Error::IncompatibleVersions);
  for (const char* words : {"of B has version 0.7.0", "of X has version 0.7.0", "Upgrade"})
    EXPECT_NE(cause::kept_for(Error::IncompatibleVersions).find(words), std::string::npos) << words;
  EXPECT_EQ(store_.commits, 0U);
}

TEST_F(RealCreate, a_machine_whose_shift_is_closed_is_down_and_the_callback_says_why) {
  put(model::keys::shift("A"), model::encode_shift(shift("A", false)));
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_EQ(members(id_), "1 A Down, 2 B Up, 3 C Up");
  EXPECT_TRUE(was_told("report 100", "The runner of A is not running"));
  EXPECT_EQ(status_of("Cluster IP Address").owner, "B");
}

TEST_F(RealCreate, a_shift_that_is_closed_before_the_last_commit_leaves_its_node_down) {
  at_line_ = [&](const ProgressLine& line) {
    if (line.phase == Phase::AddClusterProperties) put(model::keys::shift("C"), model::encode_shift(shift("C", false)));
  };
  ASSERT_EQ(create_with({}, recorder()), Error::None);
  EXPECT_EQ(members(id_), "1 A Up, 2 B Up, 3 C Down");
}

TEST_F(RealCreate, an_add_refuses_a_closed_shift_and_an_older_daemon) {
  ASSERT_EQ(create_with({}, {}, {"A"}), Error::None);
  put(model::keys::shift("B"), model::encode_shift(shift("B", false)));
  EXPECT_EQ(add("B").error(), Error::NodeUnreachable);
  EXPECT_TRUE(cause::kept_for(Error::NodeUnreachable).starts_with("The runner of B"));
  run_outdated_daemon("C");
  EXPECT_EQ(add("C").error(), Error::IncompatibleVersions);
  EXPECT_TRUE(is_free("B") && is_free("C"));
}

TEST_F(RealCreate, it_waits_for_a_daemon_that_has_yet_to_publish) {
  erase(model::keys::interfaces("B"));
  config_.timeouts.retry_ms = 100;
  meanwhile_ = [&, from_ms = clock_.now() + 100] {
    if (clock_.now() >= from_ms) publish("B", {on("eth7", "10.0.0.2")});
  };
  ASSERT_EQ(create_with({}), Error::None);
  EXPECT_EQ(interfaces().at(1), "B - eth7: 10.0.0.2 on Cluster Network 1");
}

TEST_F(RealCreate, it_returns_only_after_the_reports_also_without_a_callback) {
  start_ = [&, from_ms = clock_.now() + 3'000](auto&&...) { return clock_.now() >= from_ms; };
  const Millis began_ms = clock_.now();
  ASSERT_EQ(create_with(address_), Error::None);
  EXPECT_GE(clock_.now() - began_ms, 3'000);
  EXPECT_EQ(status_of("Cluster Name").state, ResourceState::Online);
}

TEST_F(RealCreate, a_refused_address_is_a_warning_with_the_words_of_the_runner) {
  fail_addresses([](auto&&...) { return true; }, Error::AccessDenied);
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_TRUE(was_told("report 204", "Run clusnode allow on"));
  EXPECT_TRUE(reported("end 204 Cluster IP Address warning 5"));
  EXPECT_TRUE(reported("end 205 Cluster Name warning 5"));
  EXPECT_TRUE(reported("end 206 Cluster Group warning 5"));
  EXPECT_EQ(status_of("Cluster IP Address").state, ResourceState::Failed);
}

TEST_F(RealCreate, an_address_that_comes_online_after_a_failover_is_no_warning) {
  fail_addresses([](const std::string& machine, auto&&) { return machine == "A"; }, Error::AccessDenied);
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_TRUE(reported("end 206 Cluster Group"));
  EXPECT_EQ(status_of("Cluster Name").state, ResourceState::Online);
  EXPECT_NE(status_of("Cluster Name").owner, "A");
}

TEST_F(RealCreate, a_name_that_fails_has_its_own_status) {
  start_ = [](auto&&, const model::Assignment& assignment, model::Answer& answer) {
    if (assignment.spec.type == "Network Name")
      answer.report = {assignment.order, Error::AccessDenied, "No such name."};
    return true;
  };
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_TRUE(reported("end 204 Cluster IP Address"));
  EXPECT_TRUE(was_told("report 205", "No such name."));
}

TEST_F(RealCreate, a_start_without_a_report_is_a_warning_at_the_deadline) {
  start_ = [](auto&&...) { return false; };
  ASSERT_EQ(create_with(address_, recorder()), Error::None);
  EXPECT_TRUE(reported("end 204 Cluster IP Address warning 1460"));
  EXPECT_TRUE(was_told("report 204", "timeouts.create_ms"));
  EXPECT_EQ(status_of("Cluster IP Address").state, ResourceState::OnlinePending);
}

TEST_F(RealCreate, a_callback_that_throws_during_the_wait_leaves_no_cluster) {
  start_ = [](auto&&...) { return false; };
  at_line_ = [](const ProgressLine& line) {
    if (line.phase == Phase::CreateIPAddressResources) throw std::runtime_error("enough");
  };
  EXPECT_EQ(create_with(address_, recorder()), Error::InternalError);
  EXPECT_TRUE(is_free("A"));
  EXPECT_FALSE(read(model::keys::name("C1")));
}

TEST_F(RealCreate, the_address_of_the_other_site_is_offline_until_the_group_moves_there) {
  publish("C", {on("eth0", "10.0.1.3")});
  fail_addresses(
      [](const std::string& machine, const model::Assignment& assignment) {
        return (machine == "C") != (assignment.spec.network == "10.0.1.0/24");
      },
      Error::NetworkNotFound);
  ASSERT_EQ(create_with({{"10.0.0.100", 24}, {"10.0.1.100", 24}}, recorder()), Error::None);
  EXPECT_TRUE(reported("end 204 Cluster IP Address"));
  EXPECT_TRUE(reported("end 204 Cluster IP Address 10.0.1.100"));
  EXPECT_TRUE(reported("end 205 Cluster Name"));
  EXPECT_EQ(status_of("Cluster Name").owner, "A");
  EXPECT_EQ(status_of("Cluster IP Address 10.0.1.100").state, ResourceState::Offline);
  EXPECT_EQ(addresses_of_name("A"), Texts{"10.0.0.100"});

  const std::string group_id = object(model::ObjectKind::Group, "Cluster Group").name;
  ASSERT_EQ(model::move_group(context_, id_, group_id, {.node = 3}).error(), Error::IoPending);
  for (int round = 0; round < 4; ++round) let_runners_answer();
  EXPECT_EQ(model::group_status(context_, id_, group_id)->state, GroupState::Online);
  EXPECT_EQ(status_of("Cluster IP Address").state, ResourceState::Offline);
  EXPECT_EQ(addresses_of_name("C"), Texts{"10.0.1.100"});
  EXPECT_EQ(failovers_of_core_group(), 0U);
}

TEST_F(RealCreate, an_address_starts_when_its_owner_gains_the_subnet) {
  publish("C", {on("eth0", "10.0.1.3")});
  ASSERT_EQ(create_with({{"10.0.0.100", 24}, {"10.0.1.100", 24}}), Error::None);
  publish("A", {on("eth0", "10.0.0.1"), on("eth1", "10.0.1.1")});
  ASSERT_TRUE(model::follow_real_networks(context_, id_));
  ASSERT_TRUE(model::settle_groups(context_, id_));
  let_runners_answer();
  EXPECT_EQ(status_of("Cluster IP Address 10.0.1.100").state, ResourceState::Online);
}

TEST_F(RealCreate, an_address_gets_the_real_subnet_around_it_or_no_network) {
  ASSERT_EQ(create_with({{"10.0.0.100", 16}, {"10.9.0.100", 24}}), Error::None);
  EXPECT_EQ(parameters_of("Cluster IP Address").text("Network"), "Cluster Network 1");
  EXPECT_EQ(parameters_of("Cluster IP Address").text("SubnetMask"), "255.255.255.0");
  EXPECT_EQ(parameters_of("Cluster IP Address 10.9.0.100").text("Network"), "");
}

TEST_F(RealCreate, a_leased_address_is_the_one_that_the_runner_picks) {
  start_ = [](auto&&, const model::Assignment& assignment, model::Answer& answer) {
    if (assignment.spec.type == "Network Name") return true;
    EXPECT_EQ(assignment.spec.leased, "");
    EXPECT_EQ(assignment.spec.network, "10.0.0.0/24");
    answer.results["Address"] = "10.0.0.77";
    return true;
  };
  ASSERT_EQ(create_with({{"10.0.0.0", 24}}), Error::None);
  EXPECT_EQ(*model::find_cluster(context_, "10.0.0.77"), id_);
}

TEST_F(RealCreate, a_destroy_waits_longer_than_the_grace_for_resources_to_stop) {
  ASSERT_EQ(create_with(address_), Error::None);
  hold_lock("A", 4 * config_.timeouts.grace_ms);
  LinkWithHook link = waiting_link();
  EXPECT_EQ(destroy_cluster(site(), link, id_, {}).error(), Error::None);
  EXPECT_FALSE(read(lock_));
}

TEST_F(RealCreate, a_destroy_names_what_has_not_stopped_in_time) {
  ASSERT_EQ(create_with(address_), Error::None);
  hold_lock("A", std::nullopt);
  LinkWithHook link = waiting_link();
  EXPECT_EQ(destroy_cluster(site(), link, id_, {}).error(), Error::Timeout);
  EXPECT_NE(cause::kept_for(Error::Timeout).find("not yet stopped address/10.0.0.100"), std::string::npos);
  EXPECT_TRUE(is_free("A"));
}

TEST_F(RealCreate, an_eviction_waits_for_its_own_machine_only) {
  ASSERT_EQ(create_with(address_), Error::None);
  hold_lock("A", 1'000);
  LinkWithHook first = waiting_link(), second = waiting_link();
  EXPECT_EQ(evict_node(site(), first, id_, 3, "C", 60'000).status, Error::None);
  EXPECT_TRUE(read(lock_));
  EXPECT_EQ(evict_node(site(), second, id_, 1, "A", 60'000).status, Error::None);
  EXPECT_FALSE(read(lock_));
}

// Refuses every change of a cluster's row that says it is real, as a daemon does for an ordinary user.
class OrdinaryUser final : public store::Store {
 public:
  explicit OrdinaryUser(store::Store& inner) : inner_(inner) {}

  Result<store::TxnResult> txn(const store::Txn& txn) override {
    for (const store::Op& op : txn.then) {
      const auto* const written = std::get_if<store::Put>(&op);
      const auto* const erased = std::get_if<store::Delete>(&op);
      const bool makes = written != nullptr && written->key.starts_with(model::keys::kClusters) &&
                         model::is_real(model::decode(written->value).value());
      if (makes || (erased != nullptr && erased->key.starts_with(model::keys::kClusters)))
        return cause::keep(Error::AccessDenied, "Join the group clusapi.");
    }
    return inner_.txn(txn);
  }
  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    return inner_.range(query, at);
  }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return inner_.watch(std::move(key), std::move(end), from);
  }
  Status compact(store::Revision revision) override { return inner_.compact(revision); }
  std::uint64_t change_count() const noexcept override { return inner_.change_count(); }

 private:
  store::Store& inner_;
};

TEST_F(RealCreate, an_ordinary_user_is_refused_with_the_cause_of_the_daemon_and_leaves_nothing) {
  OrdinaryUser user(inner());
  const Environment as_user{user, *opened_.owners, random_, clock_, config_, nullptr, nullptr, true};
  const model::test::Everything before = everything();
  EXPECT_EQ(create_cluster(as_user, link_, {"C1", {"A", "B"}, address_}, recorder()).error(), Error::AccessDenied);
  EXPECT_EQ(cause::kept_for(Error::AccessDenied), "Join the group clusapi.");
  EXPECT_TRUE(was_told("report 1 ", "Join the group clusapi."));
  EXPECT_EQ(everything(), before);
}

TEST_F(RealCreate, an_abandoned_real_create_does_not_keep_an_ordinary_user_from_a_simulated_one) {
  model::Plan abandoned = plan_of("C0", {"A"});
  abandoned.is_real = true;
  ASSERT_TRUE(model::reserve(context_, abandoned));
  OrdinaryUser user(inner());
  config_.clusnode.simulates_resources = true;
  const Environment as_user{user, *opened_.owners, random_, clock_, config_, nullptr, nullptr, true};
  EXPECT_EQ(create_cluster(as_user, link_, {"C1", {"B"}, {}}, {}).error(), Error::None);
}

}  // namespace
}  // namespace clus::setup::test
