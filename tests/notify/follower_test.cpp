// Following a cluster: the spelling of registry paths, and being too late.
#include "fixture.hpp"

namespace clus::notify::test {
namespace {

class Following : public NotifyTest {
 protected:
  void begin() {
    follower_ = *Follower::begin(source(), {.groups = true, .registry = true});
  }

  // Registry events as "NAME path".
  Texts told() {
    Texts told;
    for (auto step = follower_->next(0); step; step = follower_->next(0))
      for (const Event& event : step->events)
        if (event.type == ObjectType::Registry)
          told.push_back((event.flag == registry_flag::kName ? "NAME " : event.flag == registry_flag::kValue ? "VALUE " : "ATTRIBUTES ") +
                         event.name);
    return told;
  }

  void remove(const std::string& path) {
    const auto root = *model::registry::open_root(context_, id());
    EXPECT_EQ(model::registry::remove(context_, root, path).error(), Error::None) << path;
  }
  void remove_tree(const std::string& path) {
    int failed = 0;
    const auto root = *model::registry::open_root(context_, id());
    EXPECT_TRUE(model::registry::commit_batch(context_, root, {{model::registry::Command::DeleteKey, path, 0, ""}}, failed));
  }

  std::unique_ptr<Follower> follower_;
};

TEST_F(Following, spells_paths_as_they_were_created) {
  set_value("Own\\The Key", "v", "1");
  begin();
  set_value("OWN\\the key", "v", "2");
  set_value("own\\THE KEY\\Below", "v", "2");
  EXPECT_EQ(told(), (Texts{"VALUE Own\\The Key", "NAME Own\\The Key\\Below", "VALUE Own\\The Key\\Below"}));
}

TEST_F(Following, spells_the_path_of_a_key_that_is_gone_by_now) {
  set_value("Own\\The Key\\Below", "v", "1");
  begin();
  set_value("Own\\The Key\\Below", "v", "2");
  remove_tree("Own");
  EXPECT_EQ(told(), (Texts{"VALUE Own\\The Key\\Below", "NAME Own\\The Key", "NAME Own\\The Key\\Below", "NAME Own"}));
}

TEST_F(Following, spells_a_path_as_it_was_then) {
  set_value("Own\\Key", "v", "1");
  begin();
  set_value("Own\\Key", "v", "2");
  remove_tree("Own");
  set_value("OWN\\KEY", "v", "3");
  set_value("OWN\\KEY", "v", "4");
  EXPECT_EQ(told(), (Texts{"VALUE Own\\Key", "NAME Own\\Key", "NAME Own", "NAME OWN", "NAME OWN\\KEY", "VALUE OWN\\KEY",
                           "VALUE OWN\\KEY"}));
}

TEST_F(Following, tells_of_security_that_is_changed) {
  const auto key = registry_key("Own\\Key");
  begin();
  set_security(key, "d");
  EXPECT_EQ(told(), (Texts{"ATTRIBUTES Own\\Key"}));
}

TEST_F(Following, tells_of_the_root_without_a_path) {
  begin();
  set_text("", "Description", "d");
  EXPECT_EQ(told(), (Texts{"VALUE "}));
}

TEST_F(Following, tells_of_the_keys_that_objects_stand_in) {
  begin();
  set_text(core(), "Description", "d");
  EXPECT_EQ(told(), (Texts{"VALUE " + core()}));
}

TEST_F(Following, knows_many_keys_and_forgets_none_that_matters) {
  registry_key("Own");
  begin();
  for (int i = 0; i < 5'000; ++i) {
    const std::string leaf = "Key " + std::to_string(i);
    make_key("OWN\\" + leaf, leaf);
    ASSERT_EQ(told(), (Texts{"NAME Own\\" + leaf})) << i;
  }
}

TEST_F(Following, too_late_says_that_events_are_lost_and_goes_on_from_now) {
  begin();
  set_text(core(), "Name", "Renamed");
  set_text(core(), "Description", "of which nothing is told");
  const auto revision = inner().range({"?"})->revision;
  ASSERT_TRUE(inner().compact(revision));
  auto step = follower_->next(0);
  ASSERT_EQ(step.error(), Error::None);
  EXPECT_EQ(texts(step->events), (Texts{"CLUSTER_RECONNECT | cluster LOST: C1"}));
  EXPECT_EQ(step->revision, revision);
  EXPECT_EQ(follower_->next(0).error(), Error::WaitTimeout);
  set_text(core(), "Description", "d");
  step = follower_->next(0);
  ASSERT_EQ(step.error(), Error::None);
  EXPECT_EQ(texts(step->events)[1], "GROUP_PROPERTY | group COMMON: Renamed in N1") << "it knows what it has not been told";
}

TEST_F(Following, too_late_for_the_end_of_the_cluster_tells_of_it) {
  begin();
  (void)model::condemn(context_, id(), "attempt");
  (void)model::forget_condemned(context_, id(), "attempt");
  make(plan_of("C2", {"N9"}));
  ASSERT_TRUE(inner().compact(inner().range({"?"})->revision));
  const auto step = follower_->next(0);
  ASSERT_EQ(step.error(), Error::None);
  EXPECT_TRUE(step->destroyed);
  EXPECT_EQ(texts(step->events), (Texts{"CLUSTER_STATE | cluster STATE: C1"}));
}

TEST_F(Following, step_that_was_lost_is_told_as_lost) {
  begin();
  set_text(core(), "Description", "1");
  ASSERT_TRUE(follower_->next(0));
  follower_->lose_step();
  const auto step = follower_->next(0);
  ASSERT_EQ(step.error(), Error::None);
  EXPECT_EQ(texts(step->events), (Texts{"CLUSTER_RECONNECT | cluster LOST: C1"}));
}

TEST_F(Following, no_cluster_is_refused) {
  EXPECT_EQ(Follower::begin({inner(), "nobody", {}}, {}).error(), Error::RpcServerUnavailable);
}

}  // namespace
}  // namespace clus::notify::test
