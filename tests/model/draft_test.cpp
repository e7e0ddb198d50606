#include "model/top/draft.hpp"

#include "fixture.hpp"

namespace clus::model::test {
namespace {

class Drafting : public ModelTest {
 protected:
  struct Killed {};
  static constexpr unsigned kCommits = 3;  // the reservation, the rows ahead, and the last

  Drafting() {
    make(plan_of("Old", {"M1"}, {v4("10.0.1.50", "10.0.1.0")}));
    draft_ = *Draft::begin(inner(), *opened_.owners, *memory_.store);
    const Context in_memory{*memory_.store, random_, clock_};
    new_.given = reserve(in_memory, new_)->given;
    EXPECT_TRUE(form(in_memory, new_, all_up(new_)));
    EXPECT_TRUE(complete(in_memory, new_, all_up(new_)));
    store_.commits = 0;
  }

  Error publish() { return draft_.publish(*memory_.store, context_, *opened_.owners).error(); }

  store::Opened memory_ = store::open_memory();
  Plan new_ = plan_of("New", {"N1", "N2"}, {v4("10.0.0.50", "10.0.0.0")});
  Draft draft_;
};

TEST_F(Drafting, the_cluster_appears_whole_with_a_durable_last_commit) {
  store_.before_commit = [this] { EXPECT_FALSE(view_of(new_).exists || find_cluster(context_, "N1")); };
  store_.durable_commits = 0;
  ASSERT_EQ(publish(), Error::None);
  EXPECT_EQ(store_.commits, kCommits);
  EXPECT_EQ(store_.durable_commits, kCommits - 1);
  EXPECT_EQ(*find_cluster(context_, "10.0.0.50"), new_.cluster_id);
  const Everything published = everything();
  std::swap(opened_, memory_);
  EXPECT_EQ(published, everything());
}

TEST_F(Drafting, a_publisher_that_is_killed_leaves_nothing) {
  const Everything before = everything();
  store_.before_commit = [this] {
    if (store_.commits == kCommits) throw Killed{};
  };
  EXPECT_THROW((void)publish(), Killed);
  const auto left = attempts(context_);
  ASSERT_EQ(left->size(), 1U);
  EXPECT_FALSE(*opened_.owners->held(left->front().id));
  EXPECT_TRUE(*end_abandoned(context_, left->front()));
  EXPECT_EQ(everything(), before);
  EXPECT_EQ(inner().range(store::below("former/"))->count, 0U);
}

TEST_F(Drafting, a_cluster_that_was_created_meanwhile_keeps_its_node) {
  make(plan_of("Rival", {"N1"}));
  const Everything before = everything();
  EXPECT_EQ(publish(), Error::Busy);
  EXPECT_EQ(everything(), before);
}

TEST_F(Drafting, so_does_one_that_is_created_just_before_the_last_commit) {
  const Plan rival = plan_of("Rival", {"N1"});
  store_.before_commit = [&] {
    if (store_.commits == kCommits) make(rival);
  };
  EXPECT_EQ(publish(), Error::Busy);
  EXPECT_EQ(*find_cluster(context_, "N1"), rival.cluster_id);
  EXPECT_EQ(inner().range(store::below(keys::all_of_cluster(new_.cluster_id)))->count, 0U);
  EXPECT_TRUE(attempts(context_)->empty());
}

TEST_F(Drafting, a_change_of_the_set_of_clusters_just_before_the_last_commit_is_not_overlooked) {
  store_.before_commit = [&] {
    if (store_.commits != kCommits) return;
    EXPECT_TRUE(inner().txn({.then = {store::Put{std::string(keys::kSeq), encode(Record{})}}}));
  };
  EXPECT_EQ(publish(), Error::Busy);
  EXPECT_FALSE(view_of(new_).exists);
}

TEST_F(Drafting, an_address_that_was_taken_meanwhile_is_not_overlooked) {
  ASSERT_TRUE(inner().txn({.then = {store::Put{keys::addresses("block", "other"), encode(Record{})}}}));
  EXPECT_EQ(publish(), Error::Busy);
}

TEST_F(Drafting, only_a_living_program_is_in_the_way) {
  ASSERT_TRUE(inner().txn({.then = {store::Put{"programs/one", encode(Record{})}}}));
  EXPECT_TRUE(Draft::begin(inner(), *opened_.owners, *store::open_memory().store));
  const auto alive = opened_.owners->hold("one");
  EXPECT_FALSE(Draft::begin(inner(), *opened_.owners, *store::open_memory().store));
}

TEST_F(Drafting, none_begins_beside_a_setup_call) {
  ASSERT_TRUE(reserve(context_, plan_of("Other", {"O1"})));
  EXPECT_EQ(Draft::begin(inner(), *opened_.owners, *store::open_memory().store).error(), Error::InvalidState);
}

}  // namespace
}  // namespace clus::model::test
