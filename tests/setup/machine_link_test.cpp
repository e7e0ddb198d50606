#include "base/cause.hpp"
#include "machines_fixture.hpp"

namespace clus::setup::test {
namespace {

using MachineLink = MachinesTest;

TEST_F(MachineLink, a_missing_machine_is_down_and_does_not_come_up_by_time) {
  vanish("B");
  ASSERT_EQ(form(recorder()), Error::None);
  EXPECT_TRUE(reported("end 100 B warning 5051"));
  clock_.advance_to(clock_.now() + 60'000);
  ASSERT_TRUE(model::settle(context_, id_, 100, [](const std::string&) { return Error::None; }));
  EXPECT_EQ(members(id_), "1 A Up, 2 B Down, 3 C Up");
}

TEST_F(MachineLink, a_machine_of_another_format_is_refused_and_its_version_is_named) {
  arrive("C", {.version = "9.0.0", .format = model::kSiteFormat + 1});
  ASSERT_EQ(form(recorder()), Error::IncompatibleVersions);
  EXPECT_TRUE(reported("end 100 C fatal 5075"));
  arrive("C");
  arrive("D", {.version = "9.0.0", .format = model::kSiteFormat + 1});
  ASSERT_EQ(form(), Error::None);
  EXPECT_EQ(add_node(site(), *make_link(site()), id_, "D", {}).error(), Error::IncompatibleVersions);
  EXPECT_NE(cause::kept_for(Error::IncompatibleVersions).find("clusnode 9.0.0"), std::string::npos);
}

TEST_F(MachineLink, a_machine_that_goes_before_the_commit_is_not_up) {
  before_next_commit([&] { vanish("A"); });
  ASSERT_EQ(form(), Error::None);
  EXPECT_EQ(members(id_), "1 A Down, 2 B Up, 3 C Up");
}

TEST_F(MachineLink, a_majority_that_goes_before_the_last_commit_leaves_no_cluster) {
  const auto lose_two = [&](const ProgressLine& line) {
    if (line.phase != Phase::AddClusterProperties) return;
    vanish("A");
    vanish("B");
  };
  EXPECT_EQ(form(lose_two), Error::NodeUnreachable);
  EXPECT_TRUE(is_free("A") && is_free("C"));
}

TEST_F(MachineLink, an_add_fails_when_the_machine_goes_before_its_last_commit) {
  ASSERT_EQ(form(), Error::None);
  arrive("D");
  const auto lose = [&](const ProgressLine& line) {
    if (line.phase == Phase::NodeUp) before_next_commit([&] { vanish("D"); });
  };
  EXPECT_EQ(add_node(site(), *make_link(site()), id_, "D", lose).error(), Error::NodeUnreachable);
  EXPECT_TRUE(is_free("D"));
}

TEST_F(MachineLink, a_machine_that_was_evicted_in_its_absence_is_free_when_it_is_back) {
  ASSERT_EQ(form(), Error::None);
  vanish("C");
  EXPECT_EQ(evict_node(site(), *make_link(site()), id_, 3, "C", 60'000).status, Error::EvictWithoutCleanup);
  ASSERT_TRUE(free_if_cleaned(site(), {"C"}));
  EXPECT_FALSE(is_free("C"));
  arrive("C");
  EXPECT_TRUE(add_node(site(), *make_link(site()), id_, "C", {}));
}

TEST_F(MachineLink, a_destroy_names_the_machine_that_is_missing_and_frees_it) {
  ASSERT_EQ(form(), Error::None);
  vanish("B");
  const Error error = destroy_cluster(site(), *make_link(site()), id_, {}).error();
  EXPECT_TRUE(cause::kept_for(error).starts_with("Cluster C1 is destroyed, but node B"));
  EXPECT_TRUE(is_free("B"));
}

}  // namespace
}  // namespace clus::setup::test
