// Affinity rules: how they are made, filled and removed. What they say is tested in tests/failover and tests/model.
#include "../notify_fixture.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {


class AffinityRules : public RegistryTest {
 protected:
  DWORD make(std::string_view name, CLUS_AFFINITY_RULE_TYPE type = CLUS_AFFINITY_RULE_DIFFERENT_NODE) {
    return ClusterCreateAffinityRule(cluster_.get(), wide(name).c_str(), type);
  }
  DWORD remove(std::string_view name) { return ClusterRemoveAffinityRule(cluster_.get(), wide(name).c_str()); }
  DWORD add(std::string_view name, HGROUP group) {
    return ClusterAddGroupToAffinityRule(cluster_.get(), wide(name).c_str(), group);
  }
  DWORD take(std::string_view name, HGROUP group) {
    return ClusterRemoveGroupFromAffinityRule(cluster_.get(), wide(name).c_str(), group);
  }
  Key only_rule() {
    const Key holder = opened(root(), "AffinityRules");
    const Names ids = subkeys_of(holder.get());
    EXPECT_EQ(ids.size(), 1U);
    return opened(holder.get(), ids.empty() ? "none" : ids.front());
  }

  Closing<HGROUP> core_ = open_group(cluster_, "Cluster Group"), storage_ = open_group(cluster_, "Available Storage");
};

TEST_F(AffinityRules, stand_in_the_registry) {
  SetLastError(kUntouched);
  EXPECT_EQ(make("Apart"), kSuccess);
  EXPECT_EQ(add("apart", core_.get()), kSuccess);
  EXPECT_EQ(GetLastError(), kUntouched);
  const Key rule = only_rule();
  EXPECT_EQ(get_text(rule.get(), "Name"), "Apart");
  EXPECT_EQ(get(rule.get(), "RuleType"), std::string("\4\0\0\0", 4));
  EXPECT_EQ(get(rule.get(), "Enabled"), std::string("\1\0\0\0", 4));
  EXPECT_EQ(get(rule.get(), "Groups").size(), 2 * (36 + 1 + 1U));
  EXPECT_EQ(take("APART", core_.get()), kSuccess);
  EXPECT_EQ(get(rule.get(), "Groups").size(), 2U);
  EXPECT_EQ(remove("Apart"), kSuccess);
  EXPECT_EQ(subkeys_of(opened(root(), "AffinityRules").get()), Names{});
}

TEST_F(AffinityRules, of_every_type_can_be_made) {
  for (int type = CLUS_AFFINITY_RULE_MIN; type <= CLUS_AFFINITY_RULE_MAX; ++type)
    EXPECT_EQ(make("Rule " + std::to_string(type), static_cast<CLUS_AFFINITY_RULE_TYPE>(type)), kSuccess);
  EXPECT_EQ(make("x", static_cast<CLUS_AFFINITY_RULE_TYPE>(5)), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(make("x", static_cast<CLUS_AFFINITY_RULE_TYPE>(7)), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(subkeys_of(opened(root(), "AffinityRules").get()).size(), 5U);
}

TEST_F(AffinityRules, what_cannot_be_is_refused) {
  ASSERT_EQ(make("Apart"), kSuccess);
  EXPECT_EQ(make("APART"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(make(""), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterCreateAffinityRule(cluster_.get(), nullptr, CLUS_AFFINITY_RULE_SAME_NODE),
            DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(remove("no"), DWORD{ERROR_NOT_FOUND});
  EXPECT_EQ(ClusterRemoveAffinityRule(cluster_.get(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
  const WCHAR lone[] = {0xDC00, 0};
  EXPECT_EQ(ClusterRemoveAffinityRule(cluster_.get(), lone), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(add("no", core_.get()), DWORD{ERROR_NOT_FOUND});
  EXPECT_EQ(add("Apart", core_.get()), kSuccess);
  EXPECT_EQ(add("Apart", core_.get()), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(take("Apart", storage_.get()), DWORD{ERROR_NOT_FOUND});
  EXPECT_EQ(take("no", core_.get()), DWORD{ERROR_NOT_FOUND});
}

TEST_F(AffinityRules, handles_that_do_not_fit_are_refused) {
  ASSERT_EQ(make("Apart"), kSuccess);
  const auto bad = reinterpret_cast<HCLUSTER>(core_.get());
  const DWORD none = ERROR_INVALID_HANDLE, denied = ERROR_ACCESS_DENIED;
  EXPECT_EQ(ClusterCreateAffinityRule(bad, wide("x").c_str(), CLUS_AFFINITY_RULE_SAME_NODE), none);
  EXPECT_EQ(ClusterRemoveAffinityRule(nullptr, wide("Apart").c_str()), none);
  EXPECT_EQ(add("Apart", nullptr), none);
  EXPECT_EQ(take("Apart", reinterpret_cast<HGROUP>(cluster_.get())), none);
  const Cluster reading(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr)), other = create("C2", {"M1"});
  EXPECT_EQ(ClusterCreateAffinityRule(reading.get(), wide("x").c_str(), CLUS_AFFINITY_RULE_SAME_NODE), denied);
  EXPECT_EQ(ClusterRemoveAffinityRule(reading.get(), wide("Apart").c_str()), denied);
  EXPECT_EQ(add("Apart", open_group(reading, "Cluster Group").get()), denied);
  EXPECT_EQ(add("Apart", open_group(other, "Cluster Group").get()), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(AffinityRules, of_a_destroyed_cluster_say_so) {
  root_.reset();
  ASSERT_EQ(destroy(cluster_), kSuccess);
  EXPECT_EQ(make("Apart"), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(remove("Apart"), DWORD{RPC_S_SERVER_UNAVAILABLE});
}

}  // namespace
}  // namespace clus::test
