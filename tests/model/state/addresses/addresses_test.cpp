#include "model/state/addresses/addresses.hpp"

#include "../../fixture.hpp"

namespace clus::model {
namespace {

class AddressesInUse : public test::ModelTest {
 protected:
  using Statuses = std::vector<Error>;
  static Address v4(const std::string& text, bool dhcp = false) { return {text, "10.0.0.0", 24, false, dhcp}; }

  // Creates a cluster, and returns what came of its addresses.
  Statuses statuses_of(Plan plan, Context context) {
    plan.given = reserve(context, plan)->given;
    EXPECT_TRUE(form(context, plan, all_up(plan)));
    Statuses statuses = *complete(context, plan, all_up(plan));
    statuses.pop_back();
    return statuses;
  }
};

TEST_F(AddressesInUse, are_those_that_another_cluster_has_online) {
  make(plan_of("ONE", {"N1"}, {v4("10.0.0.9"), v4("10.0.0.8")}));
  const Plan plan = plan_of("TWO", {"N2"}, {v4("10.0.0.7"), v4("10.0.0.8"), v4("10.0.0.9")});
  EXPECT_EQ(statuses_of(plan, context_), (Statuses{Error::None, Error::AddressInUse, Error::AddressInUse}));
}

TEST_F(AddressesInUse, are_none_that_did_not_come_online) {
  ASSERT_EQ(statuses_of(plan_of("ONE", {"N1"}, {v4("10.0.0.9")}), failing("*", Error::GenFailure)), Statuses{Error::GenFailure});
  EXPECT_EQ(statuses_of(plan_of("TWO", {"N2"}, {v4("10.0.0.9")}), context_), Statuses{Error::None});
}

TEST_F(AddressesInUse, are_none_of_a_cluster_that_is_not_there_any_more) {
  const Plan one = make(plan_of("ONE", {"N1"}, {v4("10.0.0.9")}));
  ASSERT_TRUE(condemn(context_, one.cluster_id, "A"));
  EXPECT_EQ(statuses_of(plan_of("TWO", {"N2"}, {v4("10.0.0.9")}), context_), Statuses{Error::None});
}

TEST_F(AddressesInUse, are_none_that_are_to_be_leased) {
  make(plan_of("ONE", {"N1"}, {v4("10.0.0.0", true)}));
  EXPECT_EQ(statuses_of(plan_of("TWO", {"N2"}, {v4("10.0.0.0", true)}), context_), Statuses{Error::None});
}

}  // namespace
}  // namespace clus::model
