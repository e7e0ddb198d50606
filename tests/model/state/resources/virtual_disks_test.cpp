// The disks of a cluster, found by resource and by path.
#include "model/state/resources/virtual_disks.hpp"

#include "../../fixture.hpp"
#include "model/resources/disks.hpp"
#include "model/resources/resources.hpp"

namespace clus::model::test {
namespace {

class DisksOfCluster : public ModelTest {
 protected:
  std::string disk(const std::string& name) {
    return *create_resource(context_, plan_.cluster_id, plan_.storage_group_id, name, kDiskType, false);
  }
  std::shared_ptr<const Disks> disks() { return *read_disks(context_, plan_.cluster_id); }

  const Plan plan_ = make(plan_of("C", {"N1"}));
};

TEST_F(DisksOfCluster, are_found_without_reading_other_resources) {
  disk("A");
  for (int i = 0; i < 40; ++i)
    ASSERT_TRUE(create_resource(context_, plan_.cluster_id, plan_.core_group_id, "R" + std::to_string(i),
                                "Generic Service", false));
  const std::size_t before = store_.rows_read + store_.rows_in_transactions;
  EXPECT_EQ(disks()->begin()->name, "A");
  EXPECT_LT(store_.rows_read + store_.rows_in_transactions - before, 10U);
}

TEST_F(DisksOfCluster, follow_every_change) {
  const std::string id = disk("B");
  EXPECT_EQ(disks()->of_resource(id)->number, 1U);
  const std::string other = disk("A");
  EXPECT_EQ(disks()->of_resource(id)->number, 2U);
  EXPECT_EQ(disks()->of_path("E:\\"), nullptr);
  ASSERT_EQ(set_drive_letter(context_, plan_.cluster_id, other, 'E').error(), Error::None);
  const auto now = disks();
  EXPECT_EQ(now->of_path("E:\\"), now->of_resource(other));
}

TEST_F(DisksOfCluster, are_not_told_when_one_is_damaged) {
  const std::string key = keys::run_resource(plan_.cluster_id, disk("A"));
  ASSERT_TRUE(store_.txn({.then = {store::Put{key, "damaged"}}}));
  for (int i = 0; i < 2; ++i) EXPECT_EQ(read_disks(context_, plan_.cluster_id).error(), Error::DatabaseCorrupt) << i;
}

TEST(DiskOfPath, is_the_one_whose_place_is_a_whole_folder_of_it) {
  std::vector<VirtualDisk> all(3);
  all[0].letter = 'E';
  all[1].volume = "Volume1";
  all[2].volume = "Volume10";
  all[2].id = DiskId{0, "abc"};
  const Disks disks(all);
  const auto at = [&](const char* path) {
    const VirtualDisk* const found = disks.of_path(path);
    return found ? found - &*disks.begin() : -1;
  };
  EXPECT_EQ(at("e:"), 0);
  EXPECT_EQ(at(R"(\\?\E:\a\b)"), 0);
  EXPECT_EQ(at("c:/clusterstorage/volume1/a"), 1);
  EXPECT_EQ(at(R"(C:\ClusterStorage\Volume10)"), 2);
  EXPECT_EQ(at(R"(\\?\Volume{ABC}\a)"), 2);
  EXPECT_EQ(at(R"(C:\ClusterStorage\Volume100)"), -1);
  EXPECT_EQ(at(R"(C:\ClusterStorage)"), -1);
  EXPECT_EQ(at(""), -1);
}

}  // namespace
}  // namespace clus::model::test
