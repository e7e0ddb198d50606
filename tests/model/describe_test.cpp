#include "model/top/describe.hpp"

#include "fixture.hpp"
#include "model/groups/groups.hpp"
#include "model/resources/resources.hpp"

namespace clus::model::test {
namespace {

class Describe : public ModelTest {
 protected:
  void add_running_groups(int count) {
    for (; count > 0; --count) {
      const std::string name = "Group " + std::to_string(++groups_);
      const std::string id = *create_group(context_, cluster_, name, 9'999, 1);
      ASSERT_EQ(create_resource(context_, cluster_, id, name, "Generic Service", false).error(), Error::None);
      ASSERT_EQ(online_group(context_, cluster_, id, {}).error(), Error::None);
    }
  }

  unsigned requests_of(decltype(describe_groups) describe) {
    const unsigned before = store_.reads_and_writes;
    EXPECT_EQ(describe(context_, cluster_, {{"*"}, {"*"}}).error(), Error::None);
    return store_.reads_and_writes - before;
  }

  const std::string cluster_ = make(plan_of("C1", {"N1", "N2", "N3"})).cluster_id;
  int groups_ = 0;
};

TEST_F(Describe, asks_the_store_no_more_often_for_more_objects) {
  add_running_groups(2);
  const unsigned for_groups = requests_of(describe_groups), for_resources = requests_of(describe_resources);
  add_running_groups(20);
  EXPECT_EQ(requests_of(describe_groups), for_groups);
  EXPECT_EQ(requests_of(describe_resources), for_resources);
}

}  // namespace
}  // namespace clus::model::test
