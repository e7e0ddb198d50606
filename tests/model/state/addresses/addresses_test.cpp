#include "model/state/addresses/addresses.hpp"

#include "../../fixture.hpp"

namespace clus::model {
namespace {

class AddressesInUse : public test::ModelTest {
 protected:
  using Found = std::map<std::size_t, std::string>;
  static Address v4(const std::string& text, bool dhcp = false) { return {text, "10.0.0.0", 24, false, dhcp}; }
  Found found(const Plan& plan) {
    const auto in_use = addresses_in_use(context_, plan);
    EXPECT_TRUE(static_cast<bool>(in_use));
    return in_use ? *in_use : Found{};
  }
};

TEST_F(AddressesInUse, are_those_that_another_cluster_has_online) {
  make(plan_of("ONE", {"N1"}, {v4("10.0.0.9"), v4("10.0.0.8")}));
  const Plan plan = plan_of("TWO", {"N2"}, {v4("10.0.0.7"), v4("10.0.0.8"), v4("10.0.0.9")});
  EXPECT_EQ(found(plan), (Found{{1, "ONE"}, {2, "ONE"}}));
}

TEST_F(AddressesInUse, are_none_that_did_not_come_online) {
  const Plan one = plan_of("ONE", {"N1"}, {v4("10.0.0.9")});
  ASSERT_TRUE(reserve(context_, one));
  ASSERT_TRUE(form(context_, one, all_up(one)));
  ASSERT_TRUE(complete(context_, one, all_up(one), {Error::AddressInUse, Error::AddressInUse}));
  EXPECT_EQ(found(plan_of("TWO", {"N2"}, {v4("10.0.0.9")})), Found{});
}

TEST_F(AddressesInUse, are_none_of_a_cluster_that_is_not_there_yet_or_any_more) {
  const Plan one = make(plan_of("ONE", {"N1"}, {v4("10.0.0.9")}));
  EXPECT_EQ(found(one), Found{}) << "its own";
  ASSERT_TRUE(condemn(context_, one.cluster_id, "A"));
  EXPECT_EQ(found(plan_of("TWO", {"N2"}, {v4("10.0.0.9")})), Found{});
}

TEST_F(AddressesInUse, are_none_that_are_to_be_leased) {
  make(plan_of("ONE", {"N1"}, {v4("10.0.0.0", true)}));
  const auto reads = store_.reads_and_writes;
  EXPECT_EQ(found(plan_of("TWO", {"N2"}, {v4("10.0.0.0", true)})), Found{});
  EXPECT_EQ(store_.reads_and_writes, reads) << "nothing has to be looked for";
}

}  // namespace
}  // namespace clus::model
