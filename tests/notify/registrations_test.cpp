// A port with many registrations.
#include "notify/registrations.hpp"

#include "base/cause.hpp"
#include "fixture.hpp"
#if !defined(_WIN32)
#include "../few_descriptors.hpp"
#endif

namespace clus::notify::test {
namespace {

using NotifyKeys = std::vector<std::uintptr_t>;

Event state_of_group(const std::string& id) {
  return {.change = change::kGroupState, .type = ObjectType::Group, .subject = id};
}

TEST(ManyRegistrations, are_told_in_the_order_in_which_they_came) {
  Registrations all;
  all.add({.changes = change::kGroupState, .object = "A", .notify_key = 9});
  all.add({.changes = change::kGroupState, .notify_key = 5});
  all.add({.changes = change::kGroupState, .object = "B", .notify_key = 6});
  all.add({.changes = change::kGroupState, .object = "A", .notify_key = 1});
  all.add({.changes = change::kGroupState, .object = "A", .notify_key = 9});
  EXPECT_EQ(all.keys_for(Version::First, state_of_group("A"), 1), (NotifyKeys{9, 5, 1}));
  EXPECT_EQ(all.first_before(1)->notify_key, 9U);
}

TEST(ManyRegistrations, are_found_at_every_key_above_a_change) {
  Registrations all;
  std::uintptr_t number = 0;
  for (const char* const key : {"A\\B\\C", "", "A\\B", "A", "A\\BC", "A\\B\\C\\D"})
    all.add({.changes = change::kRegistryValue | change::kRegistrySubtree, .key = key, .notify_key = ++number});
  all.add({.changes = change::kRegistryValue, .key = "A", .notify_key = ++number});
  const Event event{.change = change::kRegistryValue, .type = ObjectType::Registry, .key = "A\\B\\C"};
  EXPECT_EQ(all.keys_for(Version::First, event, 1), (NotifyKeys{1, 2, 3, 4}));
}

TEST(ManyRegistrations, end_with_their_own_handle_alone) {
  const char handles[2] = {};
  Registrations all;
  for (std::uintptr_t i = 0; i < 4; ++i)
    all.add({.changes = change::kGroupState, .object = "A", .notify_key = i, .handle = &handles[i % 2]});
  all.remove_of(&handles[0]);
  EXPECT_EQ(all.keys_for(Version::First, state_of_group("A"), 1), (NotifyKeys{1, 3}));
  EXPECT_EQ(all.size(), 2U);
}

class CrowdedPort : public NotifyTest {
 protected:
  static std::vector<Registration> for_nodes(std::size_t count, std::uintptr_t first_key = 0) {
    std::vector<Registration> registrations(count, {.changes = change::kNodeState});
    for (Registration& each : registrations) each.notify_key = first_key++;
    return registrations;
  }

  NotifyKeys drain() {
    NotifyKeys told;
    const Port::Take take = [&](const Delivery& delivery) -> Status {
      told.push_back(delivery.notify_key);
      return {};
    };
    while (port_->next(0, take)) {
    }
    return told;
  }

  const std::shared_ptr<Port> port_ = std::make_shared<Port>(Version::First);
};

TEST_F(CrowdedPort, refuses_a_registration_too_many_by_its_limit_and_keeps_the_others) {
  ASSERT_TRUE(port_->add(source(), for_nodes(kMostRegistrations)));
  EXPECT_TRUE(port_->add(source(), for_nodes(1))) << "it has that one";
  EXPECT_EQ(port_->add(source(), for_nodes(1, kMostRegistrations)).error(), Error::NoSystemResources);
  EXPECT_NE(cause::kept_for(Error::NoSystemResources).find("at most 100000 registrations"), std::string_view::npos);
  ASSERT_TRUE(model::pause_node(context_, id(), 2));
  EXPECT_EQ(drain().size(), kMostRegistrations);
}

TEST_F(CrowdedPort, tells_all_of_a_change_to_a_handle_that_is_closed_while_it_is_told) {
  const char handle = 0;
  ASSERT_TRUE(port_->add(source(), {{.changes = change::kResourceState, .notify_key = 1, .handle = &handle}}));
  commit([&](Transaction& tx) {
    for (const auto& resource : {plan_.address_ids[0], plan_.name_resource_id})
      set_state(tx, resource, ResourceState::Failed);
  });
  ASSERT_TRUE(port_->next(0, [](const Delivery&) { return Status(); }));
  port_->handle_closed(&handle, Delivery{{.change = change::kHandleClose}, 2});
  ASSERT_TRUE(port_->add(source(), {{.changes = change::kResourceState, .notify_key = 3}}));
  EXPECT_EQ(drain(), (NotifyKeys{1, 2}));
}

#if !defined(_WIN32)
TEST_F(CrowdedPort, says_why_it_gets_no_event_handle) {
  {
    const clus::test::FewDescriptors none(0);
    EXPECT_EQ(port_->event_handle().error(), Error::NotEnoughMemory);
  }
  EXPECT_TRUE(cause::kept_for(Error::NotEnoughMemory).starts_with("This program has too many open files"));
  EXPECT_TRUE(port_->event_handle());
  port_->close();
}
#endif

}  // namespace
}  // namespace clus::notify::test
