// What the shared state can make of root's supervisor. No host runs: the test counts how often one is asked for.
#include "supervisor/cluster_supervisor.hpp"

#include "../model/hosting/real_cluster.hpp"
#include "clusapi.h"
#include "model/resources/resource_types.hpp"
#include "model/state/resources/dll_rows.hpp"

namespace clus::model::test {
namespace {

constexpr char kType[] = "Diary";
constexpr std::uint32_t kUserCode = CLUS_OBJECT_RESOURCE << CLUSCTL_OBJECT_SHIFT | CLCTL_USER_MASK;

class DllsOfRoot : public RealCluster {
 protected:
  DllsOfRoot() {
    hand_over(cluster_);
    resource_ = add("R", kType);
  }

  void hand_over(const std::string& cluster_id) {
    EXPECT_EQ(hand_to_dlls(context_, cluster_id, {.types = {{kType, "diary.so"}}}, MissingTypes::AreRegistered).error(),
              Error::None);
  }

  // Returns whether the call leads to a host.
  bool reaches_dll(const std::string& cluster_id, const DllCall& call) {
    int launches = 0;
    const auto launch = [&](const std::string&) -> Result<host::Launch> {
      ++launches;
      return Error::FileNotFound;
    };
    supervisor::Dispatcher dispatcher(context_, {.launch = launch, .machine = "N1"});
    const auto cluster_supervisor = std::make_shared<supervisor::ClusterSupervisor>(dispatcher, cluster_id);
    cluster_supervisor->follow(*read_dll_resources(context_, cluster_id, dispatcher.settings.reach()));
    launches = 0;
    cluster_supervisor->take_call(prefix_of_dll_calls(cluster_id) + "1", call);
    dispatcher.flush();
    return launches != 0;
  }
  bool reaches_resource(std::uint32_t code, const std::string& input = {}) {
    return reaches_dll(cluster_, {resource_, kType, 1, code, input});
  }

  bool is_real_now(const std::string& id) {
    return read(keys::run_resource(cluster_, id))->text(kRunnerValue) == "machine";
  }

  std::string resource_;
};

TEST_F(DllsOfRoot, ASimulatedClusterReachesNone) {
  const std::string other = make(plan_of("C2", {"M1"})).cluster_id;
  hand_over(other);
  edit(keys::reg(other, "Nodes\\1"), [](Record& key) { key.set_text("NodeName", "N1"); });
  EXPECT_EQ(read_dll_resources(context_, other, Reach::AllClusters)->setting->nodes.at(1).name, "N1");
  EXPECT_FALSE(reaches_dll(other, {{}, kType, 1, kUserCode}));
  EXPECT_TRUE(reaches_dll(cluster_, {{}, kType, 1, kUserCode}));
}

TEST_F(DllsOfRoot, NoInternalCodeIsPostedButTheDeletionOfWhatDoesNotRun) {
  EXPECT_TRUE(reaches_resource(kUserCode, "x"));
  EXPECT_FALSE(reaches_resource(CLUSCTL_RESOURCE_SET_NAME, "x"));
  EXPECT_FALSE(reaches_dll(cluster_, {{}, kType, 1, CLUSCTL_RESOURCE_TYPE_EVICT_NODE}));
  EXPECT_FALSE(reaches_resource(CLUSCTL_RESOURCE_DELETE, "x"));
  EXPECT_TRUE(reaches_resource(CLUSCTL_RESOURCE_DELETE));
  start_app();
  obey(n1_);
  EXPECT_FALSE(reaches_resource(CLUSCTL_RESOURCE_DELETE));
}

TEST_F(DllsOfRoot, ATypeThatIsRegisteredAgainIsRealAtOnce) {
  ASSERT_EQ(delete_resource(context_, cluster_, resource_).error(), Error::None);
  ASSERT_EQ(delete_type(context_, cluster_, kType).error(), Error::None);
  ASSERT_EQ(create_type(context_, cluster_, {kType, kType, "diary.so"}).error(), Error::None);
  EXPECT_TRUE(is_real_now(add("R", kType)));
  EXPECT_EQ(create_type(context_, cluster_, {kType, kType, "diary.so"}).error(), Error::ObjectAlreadyExists);
}

TEST_F(DllsOfRoot, AnOfferDoesNotCount) {
  ASSERT_EQ(offer_dlls(context_, {"anybody", {{"Other"}}}).error(), Error::None);
  ASSERT_EQ(create_type(context_, cluster_, {"Other", "Other", "other.so"}).error(), Error::None);
  EXPECT_FALSE(is_real_now(add("S", "Other")));
}

}  // namespace
}  // namespace clus::model::test
