// At a random report of a setup call, a second program acts on the same names and computers. The call's result must
// agree with the clusters afterwards. CLUS_SEED chooses the first seed, and CLUS_SEEDS how many are played.
#include <random>
#include <set>

#include "../../lifecycle/seed.hpp"
#include "setup_lab.hpp"

namespace clus::test {
namespace {

// These names need the same computer account.
constexpr char kOwn[] = "FIFTEENLETTERS0A", kRival[] = "FIFTEENLETTERS0B";
constexpr std::size_t kMostNodes = 64;

class SetupRace : public SetupLab, public testing::WithParamInterface<unsigned> {
 protected:
  std::size_t below(std::size_t limit) { return random_() % limit; }
  std::string any_computer() { return "N" + std::to_string(1 + below(5)); }
  static bool succeeds(const char* operation, const Json& arguments) {
    Json answer;
    return try_request(operation, arguments, kOwn, answer) == kSuccess;
  }

  // Lets the second program act at one of the call's first `reports`. The call's last commit precedes the end of
  // `committed_in`.
  Recorder* interrupted(std::size_t reports, DWORD committed_in) {
    recorder_.then = [this, committed_in, left = below(reports), is_late = false](const Line& line) mutable {
      is_late = is_late || (line.phase == committed_in && line.type == ClusterSetupPhaseEnd);
      if (left-- != 0) return TRUE;
      was_late_ = is_late;
      story_ += " at phase " + std::to_string(line.phase) + ":";
      for (std::size_t acts = 1 + below(2); acts > 0; --acts) act();
      return TRUE;
    };
    return &recorder_;
  }

  void act() {
    const std::string computer = any_computer();
    const Cluster cluster = open(kOwn);
    const std::size_t kind = below(8);
    story_ += " act " + std::to_string(kind) + " with " + computer;
    if (kind == 0 && succeeds("computer off", {{"name", computer}})) off_.insert(computer);
    if (kind == 1)
      for (const char* each : {"N1", "N2", "N3"})
        if (succeeds("computer off", {{"name", each}})) off_.insert(each);
    if (kind == 2 || kind == 3) {
      Request rival(kind == 2 ? kOwn : kRival, {computer}, {{"10.1.0.11", 24}});
      if (create(rival) != nullptr && kind == 2) has_rival_own_name_ = true;
    }
    if (!cluster) return;
    if (kind == 4 && add(cluster, computer) != nullptr) added_.insert(computer);
    if (const Node member = open_node(cluster, computer); kind == 5 && member)
      was_evicted_ = EvictClusterNode(member.get()) == kSuccess || was_evicted_;
    if (kind == 6) destroy(cluster);
    if (kind == 7 && Group(CreateClusterGroup(cluster.get(), wide("Web").c_str()))) has_role_ = true;
    if (kind == 6 && !open(kOwn)) has_rival_own_name_ = false;
  }

  // Returns the stored state of the cluster, or null.
  static Json shown(const std::string& name) {
    Json answer;
    return try_request("cluster show", Json::object(), name.c_str(), answer) == kSuccess ? answer : Json();
  }
  // Returns the node's state, or Unknown if the cluster has no such node.
  static int state_in(const Json& cluster, const std::string& name) {
    for (const Json& each : cluster.is_null() ? Json::array() : cluster.at("nodes"))
      if (each.at("name") == name) return each.at("state");
    return ClusterNodeStateUnknown;
  }
  void expect_up(const Names& nodes) const {
    const Json cluster = shown(kOwn);
    ASSERT_FALSE(cluster.is_null());
    EXPECT_EQ(cluster.at("quorum"), true);
    for (const std::string& each : nodes) EXPECT_EQ(state_in(cluster, each), ClusterNodeUp) << each;
  }

  void make_cluster(std::size_t size, CLUSTER_MGMT_POINT_TYPE point = CLUSTER_MGMT_POINT_TYPE_CNO) {
    Names nodes = numbered("X", size - 3);
    nodes.insert(nodes.begin(), {"N1", "N2", "N3"});
    ASSERT_EQ(form(kOwn, nodes, {"10.1.0.10"}, point), kSuccess);
    request("clock advance", {{"ms", 60'000}});
  }

  void play_creation() {
    const Names nodes{"N1", "N2", "N3"};
    Request wanted(kOwn, nodes, {{"10.1.0.10", 24}});
    const std::size_t reports = below(4) == 0 ? 2 : 80;  // only the first report precedes the reservation
    if (create(wanted, interrupted(reports, ClusterSetupPhaseAddClusterProperties)) == nullptr) {
      EXPECT_EQ(shown(kOwn).is_null(), !has_rival_own_name_);
    } else if (!was_late_) {
      expect_up(nodes);
    }
  }

  void play_addition() {
    make_cluster(below(8) == 0 ? kMostNodes - 1 : 3);
    if (add(cluster_, "N4", interrupted(16, ClusterSetupPhaseNodeUp)) != nullptr) {
      if (!was_late_) expect_up({"N4"});
    } else if (!added_.contains("N4") && !has_rival_own_name_) {
      EXPECT_EQ(state_in(shown(kOwn), "N4"), ClusterNodeStateUnknown);
    }
  }

  void play_destruction() {
    make_cluster(3);
    const Json id = shown(kOwn).at("id");
    const DWORD code = destroy(cluster_, interrupted(below(2) == 0 ? 1 : 18, ClusterSetupPhaseOfflineGroup));
    story_ += " = " + std::to_string(code);
    const Json after = shown(kOwn);
    const bool is_left = !after.is_null() && after.at("id") == id;
    if (code == kSuccess || code == ERROR_BAD_NETPATH) {
      EXPECT_FALSE(is_left);
      EXPECT_FALSE(has_role_ && !has_rival_own_name_) << "a role was destroyed";
    }
    if (code != kSuccess) return;
    for (const Json& each : request("computer list")) EXPECT_TRUE(was_evicted_ || each.at("membership") != "Stale");
  }

  void play_name_account() {
    make_cluster(3, CLUSTER_MGMT_POINT_TYPE_DNS_ONLY);
    const Text name = wide(kOwn);
    CREATE_CLUSTER_NAME_ACCOUNT account{};
    account.dwVersion = CLUSAPI_VERSION;
    account.lpszClusterName = name.c_str();
    const DWORD code = CreateClusterNameAccount(cluster_.get(), &account, Recorder::call,
                                                interrupted(8, ClusterSetupPhaseConfigureClusterAccount));
    if (was_late_ || has_rival_own_name_) return;
    EXPECT_EQ(has_account(kOwn), code == kSuccess) << code;
  }

  static bool has_account(const std::string& cluster) {
    const Json all = request("computer account", {{"all", true}});
    return std::ranges::any_of(all.at("accounts"),
                               [&](const Json& each) { return each.value("cluster", Json()) == cluster; });
  }

  void expect_one_owner_of_everything(bool all_have_accounts) const {
    std::set<std::string> names;
    std::map<std::string, std::string> cluster_of;
    for (const Json& each : request("cluster list")) {
      const std::string name = each.at("name");
      EXPECT_TRUE(names.insert(name).second) << name;
      EXPECT_TRUE(!all_have_accounts || has_account(name)) << name << " shares its account";
      const Json nodes = shown(name).at("nodes");
      EXPECT_LE(nodes.size(), kMostNodes);
      for (const Json& member : nodes) {
        const std::string computer = member.at("name");
        EXPECT_TRUE(cluster_of.emplace(computer, name).second) << computer << " is in two clusters";
        EXPECT_NE(member.at("state"), ClusterNodeJoining) << computer;
        EXPECT_TRUE(!off_.contains(computer) || member.at("state") == ClusterNodeDown) << computer << " is off";
      }
    }
    for (const std::string& name : numbered("N", 5)) {
      const Json computer = request("computer show", {{"name", name}});
      EXPECT_EQ(computer.at("membership") == "Node", cluster_of.contains(name)) << computer;
      EXPECT_TRUE(computer.at("membership") != "Stale" || off_.contains(name)) << computer;
    }
  }

  std::mt19937 random_{GetParam()};
  Recorder recorder_;
  std::string story_;
  std::set<std::string> off_, added_;  // by the second program
  bool was_late_ = false;              // the second program acted after the call's last commit
  bool has_rival_own_name_ = false, has_role_ = false, was_evicted_ = false;
};

TEST_P(SetupRace, the_result_agrees_with_the_clusters) {
  set_env("CLUSAPI_DOMAIN", "corp.example");
  const unsigned call = GetParam() % 7;
  if (call < 2)
    play_creation();
  else if (call < 4)
    play_addition();
  else if (call < 6)
    play_destruction();
  else
    play_name_account();
  expect_one_owner_of_everything(call != 6);
  EXPECT_FALSE(HasFailure()) << "CLUS_SEED=" << GetParam() << story_;
}

const unsigned kFirstRace = lifecycle::variable_or("CLUS_SEED", 0);
const unsigned kRaces = lifecycle::variable_or("CLUS_SEEDS", kSlowProcesses ? 21 : 140);
INSTANTIATE_TEST_SUITE_P(seed, SetupRace, testing::Range(kFirstRace, kFirstRace + kRaces),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace clus::test
