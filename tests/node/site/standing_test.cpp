#include "node/site/standing.hpp"

#include <gtest/gtest.h>

#include "node/site/lineage.hpp"
#include "scratch_folder.hpp"

namespace clus::node {
namespace {

Settings settings_of_n2() {
  Settings settings{.has_joined = true, .roster = {.id = "01a3576e-52c1-7b0e-9d1f-6a4f0c2e8b37"}};
  for (const char* name : {"n1", "n2", "n3", "n4"}) settings.roster.admit({.name = name, .id = name, .host = name});
  settings.self = *settings.roster.find("n2");
  return settings;
}

TEST(Standings, end_with_the_newest_successor_of_the_site_and_with_no_other_site) {
  const Settings settings = settings_of_n2();
  const std::vector<Machine>& machines = settings.roster.machines;
  std::vector<Sighting> sightings = {{machines[0], settings.roster}, {machines[3], {.id = "another site"}}};
  EXPECT_FALSE(judge_standing(settings, sightings, {}));
  sightings.push_back({machines[2], {.id = successor_of(settings.roster.id, 0, 2)}});
  sightings.push_back({machines[0], {.id = successor_of(settings.roster.id, 0, 1)}});
  const auto found = judge_standing(settings, sightings, {});
  ASSERT_TRUE(found && found->is_replaced);
  EXPECT_NE(found->reason.find("clusnode join n3"), std::string::npos);
}

TEST(Standings, show_a_vote_that_was_killed) {
  const ScratchFolder folder;
  const Files files{folder.path()};
  make_folder(files.data(), 0700);
  Settings settings = settings_of_n2();
  const auto is_unfinished = [&] {
    save_settings(files, settings);
    return is_vote_unfinished(files);
  };
  EXPECT_FALSE(is_unfinished());
  settings.self.votes = false;
  EXPECT_TRUE(is_unfinished());
  settings.roster.take_vote(settings.self);
  EXPECT_FALSE(is_unfinished());
  create_directories(files.member_data() / "member/wal");
  EXPECT_TRUE(is_unfinished());
}

TEST(Standings, are_remembered_until_the_machine_joins_anew) {
  const ScratchFolder folder;
  const Files files{folder.path()};
  EXPECT_EQ(dismissal(files), "");
  make_folder(files.data(), 0700);
  Settings settings = settings_of_n2();
  save_settings(files, settings);
  remember_dismissal(files, taken_out(settings, settings.roster));
  EXPECT_NE(dismissal(files).find("clusnode leave"), std::string::npos);
  settings.self.id = "the next one";
  save_settings(files, settings);
  EXPECT_EQ(dismissal(files), "");
}

}  // namespace
}  // namespace clus::node
