// Creates a cluster and adds nodes, with random computers, subnets and faults. After each success, the reports agree
// with the states. After each failure, all is as it was. CLUS_SEED chooses the first seed.
#include <algorithm>
#include <random>
#include <set>

#include "../../lifecycle/seed.hpp"
#include "setup_lab.hpp"

namespace clus::test {
namespace {

constexpr unsigned kSeeds = kSlowProcesses ? 16 : 80;
constexpr int kSubnets = 3, kTakenHost = 10, kFreeHost = 11, kPastRestartDelay_ms = 600;
constexpr DWORD kInjected = ERROR_DISK_FULL, kInUse = ERROR_CLUSTER_IPADDR_IN_USE;

class RandomSetup : public SetupLab, public testing::WithParamInterface<unsigned> {
 protected:
  int below(std::size_t limit) { return static_cast<int>(random_() % limit); }
  bool one_in(std::size_t count) { return below(count) == 0; }
  int one_of(std::initializer_list<int> all) { return all.begin()[below(all.size())]; }

  // Fixed addresses and gateways are at the top of their subnets, where setup looks for free ones.
  void describe_computers(const Names& names) {
    int next_host = 253;
    for (const std::string& name : names) {
      if (one_in(4)) continue;
      const int subnet = 1 + below(kSubnets), gateway = one_in(8) ? 0 : 254, address = one_in(2) ? next_host-- : 0;
      describe({name}, in_subnet(subnet, gateway, address));
      subnets_[name] = subnet;
      if (gateway != 0) owners_[host(subnet, gateway)] = "a gateway";
      if (address != 0) owners_[host(subnet, address)] = name;
    }
  }

  // One address for each subnet of the nodes, in any order: one that is in use, a free one, or a lease.
  Names addresses_for(const Names& nodes) {
    std::set<int> subnets;
    for (const std::string& node : nodes)
      if (subnets_.contains(node)) subnets.insert(subnets_[node]);
    if (subnets.empty()) subnets = {1, 2};
    Names addresses;
    for (const int subnet : subnets)
      addresses.insert(addresses.begin() + below(addresses.size() + 1),
                       host(subnet, one_of({kTakenHost, kFreeHost, 0})));
    return addresses;
  }

  void inject_into_creation(const Names& nodes) {
    if (one_in(3)) fail_phase("create", one_of({1, 100, 106, 200, 201, 202, 203, 109}));
    if (one_in(4)) request("fault add", {{"call", "create"}, {"phase", 105}, {"node", nodes.back()}});
    if (one_in(4)) faulty_ = one_in(2) ? "Cluster Name" : "Cluster IP Address";
    if (!faulty_.empty()) request("fault add", {{"resource", faulty_}, {"error", kInjected}});
  }

  // A resource that cannot be terminated stays Failed, so the states do not depend on when the test reads them.
  static void hold_back_restarts() {
    for (const char* type : {"IP Address", "Network Name"})
      request("fault add", {{"type", type}, {"at", "terminate"}, {"error", ERROR_BUSY}});
  }

  // The computers, with the interfaces of those that are nodes; all names that answer; the accounts; and C1's objects.
  Json everything() const {
    Json all = {request("computer list"), request("computer names"), request("computer account", {{"all", true}})};
    if (cluster_)
      all.push_back(listed(
          cluster_, CLUSTER_ENUM_NODE | CLUSTER_ENUM_NETWORK | CLUSTER_ENUM_NETINTERFACE | CLUSTER_ENUM_RESOURCE));
    return all;
  }

  // Returns the last report that ends a phase of the object.
  DWORD status_of(const std::string& object) const {
    const auto is_end = [&](const Line& line) { return line.type == ClusterSetupPhaseEnd && line.object == object; };
    return std::find_if(reports_.lines.rbegin(), reports_.lines.rend(), is_end)->status;
  }

  bool is_on_subnet_of(const std::string& node, const std::string& address) const {
    const std::string subnet = address.substr(0, address.rfind('.')) + ".0/24";
    const Json adapters = adapters_of(node);
    return std::ranges::any_of(adapters, [&](const Json& each) { return each.at("subnet") == subnet; });
  }

  void expect_states_as_reported() const {
    for (const std::string& name : listed(cluster_, CLUSTER_ENUM_RESOURCE)) {
      const CLUSTER_RESOURCE_STATE now = state(resource(name.c_str()));
      const DWORD status = status_of(name);
      if (name == "Cluster Name") {
        EXPECT_EQ(status == kSuccess, now == ClusterResourceOnline) << "the name has status " << status;
      } else if (!is_instant_ || now == ClusterResourceFailed) {  // after a failover, a failed address is on standby
        EXPECT_EQ(status != kSuccess, now == ClusterResourceFailed) << name << " has status " << status;
      }
    }
  }

  // The group starts on the first node, so an address of its subnet fails exactly if it has a reason to.
  void expect_own_status_of_each_address(const std::string& first_node) const {
    DWORD first_error = kSuccess;
    for (const Line& line : reports_.of(ClusterSetupPhaseCreateIPAddressResources)) {
      if (line.type != ClusterSetupPhaseEnd) continue;
      const std::string address = address_of(line.object);
      const DWORD reason = line.object == faulty_ ? kInjected : address.ends_with(".10") ? kInUse : kSuccess;
      if (is_on_subnet_of(first_node, address)) {
        EXPECT_EQ(line.status, reason) << line;
      } else {
        EXPECT_TRUE(line.status == kSuccess || (is_instant_ && line.status == reason)) << line;  // after a failover
      }
      EXPECT_FALSE(owners_.contains(address)) << line.object << " has " << address;
      if (first_error == kSuccess) first_error = line.status;
    }
    EXPECT_EQ(reports_.end_of(ClusterSetupPhaseClusterGroupOnline).status,
              first_error != kSuccess ? first_error : status_of("Cluster Name"));
  }

  void expect_node_as_reported(const std::string& node) const {
    EXPECT_EQ(status_of(node) == kSuccess, state_of(cluster_, node) == ClusterNodeUp) << node;
    for (const Json& adapter : adapters_of(node)) {
      const auto owner = owners_.find(adapter.at("address").get<std::string>());
      EXPECT_TRUE(owner == owners_.end() || owner->second == node) << node << " has the address of " << owner->second;
    }
  }

  bool create_cluster(const Names& nodes) {
    const Names addresses = addresses_for(nodes);
    SCOPED_TRACE("creating " + Json(nodes).dump() + Json(addresses).dump());
    const Json before = everything();
    if (form("C1", nodes, addresses) != kSuccess) {
      EXPECT_EQ(Json::diff(before, everything()), Json::array());
      return false;
    }
    if (!is_instant_) request("clock advance", {{"ms", kPastRestartDelay_ms}});
    expect_states_as_reported();
    expect_own_status_of_each_address(nodes.front());
    for (const std::string& node : nodes) expect_node_as_reported(node);
    return true;
  }

  void add_node(const std::string& node) {
    SCOPED_TRACE("adding " + node);
    if (one_in(2)) fail_phase("add", one_of({100, 300, 301, 102, 103, 104, 105, 302}));
    const Json before = everything();
    if (join(node) == kSuccess) return expect_node_as_reported(node);
    EXPECT_EQ(Json::diff(before, everything()), Json::array());
  }

  std::mt19937 random_{GetParam()};
  const bool is_instant_ = GetParam() % 2 == 0;
  std::map<std::string, int> subnets_;         // of the described computers
  std::map<std::string, std::string> owners_;  // of the described addresses
  std::string faulty_;                         // the resource that fails every start
};

TEST_P(RandomSetup, reports_agree_with_the_states_and_failures_leave_nothing) {
  if (is_instant_) set_env("CLUSAPI_INSTANT", "1");
  const Names nodes = numbered("N", 2 + random_() % 3), later = numbered("L", 3);
  Names all = nodes;
  all.insert(all.end(), later.begin(), later.end());
  describe_computers(all);
  ASSERT_EQ(form("OTHER", {"X1"}, {host(1, kTakenHost), host(2, kTakenHost), host(3, kTakenHost)}), kSuccess);
  expect_node_as_reported("X1");
  const Cluster other = std::move(cluster_);
  inject_into_creation(nodes);
  if (!is_instant_) hold_back_restarts();
  if (!create_cluster(nodes) && !create_cluster(nodes)) return;
  for (const std::string& node : later) add_node(node);
}

const unsigned kFirstSeed = lifecycle::variable_or("CLUS_SEED", 0);
INSTANTIATE_TEST_SUITE_P(seed, RandomSetup, testing::Range(kFirstSeed, kFirstSeed + kSeeds),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace clus::test
