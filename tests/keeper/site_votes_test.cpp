// The votes and the witness of a real cluster follow the voters of its site.
#include "../setup/machines_fixture.hpp"
#include "base/cause.hpp"
#include "keeper/keeper.hpp"
#include "model/cluster/machine_nodes.hpp"
#include "model/cluster/outage.hpp"
#include "model/cluster/witness.hpp"
#include "model/ground/look.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/resources.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"

namespace clus::keeper {
namespace {

using model::VoterLoss;

// It begins as an earlier release has left it: the nodes A, B and C count their own votes.
class SiteVotes : public setup::test::MachinesTest {
 protected:
  void SetUp() override {
    put(kKeeperKey, "A 1");
    ASSERT_EQ(form(), Error::None);
    model::Record cluster = row(model::keys::cluster(id_));
    cluster.set_number(model::kRealValue, 1);
    put(model::keys::cluster(id_), model::encode(cluster));
    for (const char* machine : {"A", "B", "C"}) set_shift(machine, true);
    step();
    core_ = *model::look<std::string>(context_, id_, [&](model::Transaction& tx) -> Result<std::string> {
      return model::group_of_type(tx, id_, model::kGroupTypeCore);
    });
  }

  void put(const std::string& key, const std::string& bytes) {
    EXPECT_TRUE(inner().txn({.then = {store::Put{key, bytes}}}));
  }
  model::Record row(const std::string& key) { return *model::decode(inner().range({.key = key})->kvs.at(0).value); }
  void set_shift(const std::string& machine, bool is_open) {
    put(model::keys::shift(machine), model::encode_shift({machine, machine + "1", is_open}));
  }
  void step() {
    for (int i = 0; i < 3; ++i) {
      clock_.advance_to(clock_.now() + 1'000);
      EXPECT_EQ(keeper_.round().error(), Error::None);
    }
  }
  void voters_are(const model::SiteVoters& voters) {
    model::Record stored;
    model::put_voters(stored, voters);
    put(std::string(model::keys::kVoters), model::encode(stored));
    step();
  }

  // NodeWeight and DynamicWeight of each node, and the vote of the witness.
  std::string votes() {
    return *model::look<std::string>(context_, id_, [&](model::Transaction& tx) -> Result<std::string> {
      std::string text;
      for (const model::Voter& each : model::read_voters(tx, id_))
        text += std::to_string(each.weight) + std::to_string(each.vote) + ' ';
      return text + (model::witness_votes(tx, id_) ? "1" : "0");
    });
  }
  bool has_quorum() { return model::read_view(context_, id_)->quorum; }
  bool outlives(const std::string& voter, VoterLoss loss = VoterLoss::Down) {
    return *model::keeps_quorum_without(context_, id_, voter, loss);
  }
  std::vector<std::string> warnings() {
    using Texts = std::vector<std::string>;
    return *model::look<Texts>(context_, id_, [&](model::Transaction& tx) -> Result<Texts> {
      return model::SiteVotes::read(tx, id_).value().warnings();
    });
  }

  Error set_weight(const std::string& node, std::uint32_t weight) {
    const model::ListedProperty property{"NodeWeight", {{model::syntax::kListValue | 2, model::number_bytes(weight)}}};
    return model::set_properties(context_, id_, {model::ObjectKind::Node, node}, true, {property}, false).error();
  }
  Error choose_share(const std::string& path, std::uint32_t type = model::quorum_type::kHybrid) {
    share_ = *model::create_resource(context_, id_, core_, "Share " + std::to_string(++shares_), "File Share Witness",
                                     false);
    const model::ListedProperty property{"SharePath", {{model::syntax::kListValue | 3, model::text_bytes(path)}}};
    EXPECT_TRUE(model::set_properties(context_, id_, {model::ObjectKind::Resource, share_}, false, {property}, false));
    (void)model::online_resource(context_, id_, share_, {});
    step();
    const Error chosen = model::choose_quorum(context_, id_, share_, {}, type).error();
    cause_ = cause::kept_for(chosen);
    step();
    return chosen;
  }
  ResourceState share() { return model::resource_status(context_, id_, share_)->state; }

  std::string core_, share_, cause_;
  int shares_ = 0;
  Keeper keeper_{{store_, random_, clock_, [this] { return clock_.now(); }, [this] { return config_; }}, "A 1"};
};

TEST_F(SiteVotes, replace_the_stored_weights_and_stay_while_a_node_is_down) {
  ASSERT_EQ(set_weight("1", 0), Error::None);
  voters_are({{"A", "b", "W"}});
  EXPECT_EQ(votes(), "11 11 00 0");
  set_shift("A", false);
  voters_are({{"A", "b", "W"}, {"A"}});
  EXPECT_EQ(votes(), "11 11 00 0");
}

TEST_F(SiteVotes, one_node_is_enough_and_ends_an_outage_by_the_old_count) {
  set_shift("A", false);
  set_shift("B", false);
  step();
  ASSERT_FALSE(has_quorum());
  voters_are({{"A", "B", "C"}});
  EXPECT_TRUE(has_quorum());
  EXPECT_TRUE(model::force_quorum(context_, id_));
  set_shift("C", false);
  step();
  EXPECT_FALSE(has_quorum());
}

TEST_F(SiteVotes, cutting_the_quorum_stops_all_nodes) {
  voters_are({{"A", "B", "C"}});
  ASSERT_TRUE(model::cut_quorum(context_, id_));
  EXPECT_EQ(members(id_), "1 A Down, 2 B Down, 3 C Down");
}

TEST_F(SiteVotes, the_loss_of_a_machine_is_judged_by_all_voters) {
  voters_are({{"A", "B", "W"}});
  EXPECT_TRUE(outlives("1"));
  EXPECT_TRUE(warnings().empty());
  voters_are({{"A", "B", "W"}, {"W"}});
  EXPECT_FALSE(outlives("1"));
  EXPECT_TRUE(outlives("1", VoterLoss::Evicted));
  EXPECT_TRUE(outlives("3"));
  EXPECT_EQ(warnings(),
            std::vector<std::string>{"The cluster stops if any further voter fails: it needs 2 of 3. Bring back W."});
  for (const char* unknown : {"4", "01", ""})
    EXPECT_EQ(model::keeps_quorum_without(context_, id_, unknown, VoterLoss::Down).error(), Error::InvalidParameter);
}

TEST_F(SiteVotes, a_voter_that_is_already_down_costs_no_further_vote) {
  voters_are({{"A", "B", "C"}, {"A"}});
  EXPECT_TRUE(outlives("1"));
  EXPECT_FALSE(outlives("2"));
}

TEST_F(SiteVotes, the_last_node_cannot_be_spared_whatever_the_voters) {
  voters_are({{"A", "B", "C"}});
  ASSERT_TRUE(model::take_nodes_down(context_, id_, {1, 2}));
  EXPECT_TRUE(has_quorum());
  EXPECT_FALSE(outlives("3"));
  EXPECT_FALSE(outlives("3", VoterLoss::Evicted));
}

TEST_F(SiteVotes, a_voter_that_is_down_cannot_be_lost_again) {
  voters_are({{"A", "B", "C"}, {"A"}});
  EXPECT_TRUE(outlives("1"));
  EXPECT_FALSE(outlives("2"));
}

TEST_F(SiteVotes, five_machines_with_three_voters_are_warned_of) {
  voters_are({{"A", "V", "W"}});
  ASSERT_EQ(warnings().size(), 1U);
  EXPECT_NE(warnings().front().find("clusnode vote --voters 5"), std::string::npos);
}

TEST_F(SiteVotes, a_weight_that_is_untrue_is_refused) {
  voters_are({{"A", "B", "W"}});
  EXPECT_EQ(set_weight("1", 0), Error::NotSupported);
  EXPECT_TRUE(cause::kept_for(Error::NotSupported).ends_with("on A: clusnode vote --give-up"));
  EXPECT_EQ(set_weight("3", 1), Error::NotSupported);
  EXPECT_EQ(set_weight("3", 0), Error::None);
  EXPECT_EQ(votes(), "11 11 00 0");
}

TEST_F(SiteVotes, the_witness_fails_and_returns_with_the_voter_that_it_names_and_moves_no_group) {
  voters_are({{"A", "B", "C", "V", "W"}});
  ASSERT_EQ(choose_share(R"(\\w.example.com\c1)"), Error::None);
  const std::string owner = model::resource_status(context_, id_, share_)->owner;
  voters_are({{"A", "B", "C", "V", "W"}, {"V"}});
  EXPECT_EQ(share(), ResourceState::Online);
  EXPECT_TRUE(outlives(share_));
  voters_are({{"A", "B", "C", "V", "W"}, {"W"}});
  EXPECT_EQ(share(), ResourceState::Failed);
  EXPECT_EQ(votes(), "11 11 11 1");

  const store::Revision at_rest = *inner().catch_up();
  for (int i = 0; i < 10; ++i) step();
  EXPECT_EQ(*inner().catch_up(), at_rest);

  voters_are({{"A", "B", "C", "V", "W"}});
  EXPECT_EQ(share(), ResourceState::Online);
  EXPECT_EQ(model::resource_status(context_, id_, share_)->owner, owner);
}

TEST_F(SiteVotes, a_witness_of_another_path_represents_the_voter_that_is_no_node) {
  ASSERT_EQ(choose_share(R"(\\files\c1)"), Error::None);
  voters_are({{"A", "B", "W"}, {"W"}});
  EXPECT_EQ(share(), ResourceState::Failed);
}

TEST_F(SiteVotes, a_witness_without_a_voter_is_accepted_only_where_it_would_not_vote) {
  voters_are({{"A", "B"}});
  EXPECT_EQ(choose_share(R"(\\files\c1)"), Error::NotQuorumCapable);
  EXPECT_NE(cause_.find("clusnode join"), std::string::npos) << cause_;
  voters_are({{"A", "B", "C"}});
  EXPECT_EQ(choose_share(R"(\\files\c1)", model::quorum_type::kLegacy), Error::NotQuorumCapable);
  EXPECT_EQ(choose_share(R"(\\files\c1)"), Error::None);
  EXPECT_EQ(share(), ResourceState::Online);
  EXPECT_EQ(votes(), "11 11 11 0");
}

TEST_F(SiteVotes, a_stored_witness_that_would_be_refused_fails_and_stops_nothing) {
  ASSERT_EQ(choose_share(R"(\\files\c1)"), Error::None);
  voters_are({{"A", "B"}});
  EXPECT_EQ(share(), ResourceState::Failed);
  EXPECT_EQ(votes(), "11 11 00 0");
  EXPECT_TRUE(has_quorum());
}

}  // namespace
}  // namespace clus::keeper
