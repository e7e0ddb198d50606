#include "tasks/validation.hpp"

#include <algorithm>

#include "base/guid_text.hpp"
#include "base/text.hpp"
#include "base/user_values.hpp"
#include "model/catalog/names.hpp"
#include "tasks/disks.hpp"
#include "tasks/parts.hpp"
#include "tasks/storage_spaces.hpp"
#include "tasks/validation_tests.hpp"

namespace clus::tasks {
namespace {

// Normalizes the name or ID of a test or category for comparison: drops spaces and hyphens, and folds case. Accepts
// "Networking", which Windows Admin Center passes, for "Network".
std::string id_of_test(std::string name) {
  std::erase_if(name, [](char each) { return each == ' ' || each == '-'; });
  return fold_case(same_folded(name, "Networking") ? "Network" : name);
}

template <class Test>
bool is_among(const Test& test, const Texts& names) {
  return std::ranges::any_of(names, [&](const std::string& each) {
    return id_of_test(each) == id_of_test(test.category) || id_of_test(each) == id_of_test(test.name);
  });
}

bool is_wanted(const ValidationTest& test, const ValidationRequest& request) {
  return (request.included.empty() || is_among(test, request.included)) && !is_among(test, request.ignored);
}

// Returns those of `computers` that are cluster nodes, running nodes first. Omits evicted nodes that await cleanup.
Texts clustered_among(const Texts& computers) {
  Texts running, stopped;
  for (const std::string& each : computers) {
    DWORD state = 0;
    if (GetNodeClusterState(wide_name(each).c_str(), &state) != ERROR_SUCCESS) continue;
    if (state == ClusterStateRunning) running.push_back(each);
    if (state == ClusterStateNotRunning &&
        test_request({}, "computer show", {{"name", each}}).at("membership") != "Stale")
      stopped.push_back(each);
  }
  running.insert(running.end(), stopped.begin(), stopped.end());
  return running;
}

struct FoundCluster {
  std::optional<Handle> handle;  // unset if there is no cluster, or the cluster has no quorum
  std::string name;
};

// Finds the cluster to which one of the computers belongs. Works even if that node is down or the cluster has no
// quorum, because Microsoft advises running validation after a loss of quorum (event 1177).
FoundCluster cluster_of_any(const Texts& computers) {
  const Texts nodes = clustered_among(computers);
  if (nodes.empty()) return {};
  try {
    const Handle cluster(nullptr, CLUS_OBJECT_CLUSTER, nodes.front());
    return {cluster, client::name_of_cluster(cluster.cluster())};
  } catch (const Error&) {
    const nlohmann::json name = test_request({}, "computer show", {{"name", nodes.front()}}).at("cluster");
    if (name.is_null()) throw;
    const nlohmann::json stored = test_request(name, "cluster show", {});
    if (stored.at("quorum") == false) return {std::nullopt, name};
    std::string serving;
    for (const auto& each : stored.at("nodes")) {
      if (each.at("state") != int{ClusterNodeUp} && each.at("state") != int{ClusterNodePaused}) continue;
      if (model::name_key(each.at("name").get<std::string>()) == model::name_key(nodes.front())) throw;
      serving = each.at("name");
    }
    return {Handle(nullptr, CLUS_OBJECT_CLUSTER, serving), name};
  }
}

Texts with_running_nodes(Texts nodes, const Handle& cluster) {
  for (const std::string& each : sorted_names(cluster.list(CLUSTER_ENUM_NODE)))
    if (std::ranges::count(nodes, model::name_key(each), model::name_key) == 0 &&
        GetClusterNodeState(cluster.open(CLUS_OBJECT_NODE, each).node()) != ClusterNodeDown)
      nodes.push_back(each);
  return nodes;
}

// Throws if a computer lacks the Failover Clustering feature. Source: a public transcript of April 2025, in which
// Test-Cluster passes only after Install-WindowsFeature.
void require_feature(const Examined& it) {
  for (const auto& each : it.findings.at("problems"))
    if (each.at("subject") == "feature")
      raise({each.at("error").get<DWORD>(),
             each.at("text").get<std::string>() + " Run Install-WindowsFeature Failover-Clustering there first."});
}

// Normalizes the name, signature or GUID of a disk or pool for comparison.
std::string storage_key(const std::string& text) {
  const auto signature = read_decimal_or_hex(text);
  return signature ? std::to_string(*signature) : fold_case(plain_guid(text).value_or(text));
}

std::optional<Handle> find_storage(const Handle& cluster, const char* type, const std::string& key) {
  for (const std::string& name : resources_of_type(cluster, type)) {
    Handle resource = cluster.open(CLUS_OBJECT_RESOURCE, name);
    const Properties own(resource, {CLCTL_GET_PRIVATE_PROPERTIES});
    const std::uint64_t signature = own.number("DiskSignature");
    for (const std::string& each :
         {name, own.text("Name"), own.text("DiskIdGuid"), signature != 0 ? std::to_string(signature) : ""})
      if (!each.empty() && storage_key(each) == key) return resource;
  }
  return std::nullopt;
}

bool is_used_by_role(const Handle& resource) {
  if (GetClusterResourceState(resource.resource(), nullptr, nullptr, nullptr, nullptr) != ClusterResourceOnline)
    return false;
  const DWORD type = group_type_of(resource.open(CLUS_OBJECT_GROUP, client::group_of(resource.resource())));
  return type != ClusGroupTypeAvailableStorage && type != ClusGroupTypeStoragePool;
}

// Records in `it` which of the requested disks and pools can be tested. Returns a message for each of the others.
// Source: Microsoft, "Test-Cluster", -Disk and -Pool.
Texts choose_storage(Examined& it, const ValidationRequest& request) {
  Texts chosen, untested;
  const auto choose = [&](const char* type, const std::string& given, const Texts& unclustered) {
    const std::string key = storage_key(given), subject = std::string(type) + " '" + printable(given) + "' ";
    const auto resource = it.cluster ? find_storage(*it.cluster, type, key) : std::nullopt;
    if (!resource && std::ranges::count(unclustered, key, storage_key) == 0)
      untested.push_back(subject + "was not tested, because " +
                         (it.is_stopped() ? "the cluster is not running." : "the nodes do not share it."));
    else if (resource && !request.includes_used_storage && is_used_by_role(*resource))
      untested.push_back(subject + "was not tested, because it is in use. Take it offline, or use -Force.");
    else
      chosen.push_back(subject + "is available for the tests.");
    if (resource) it.chosen_resources.push_back(resource->name());
  };
  for (const std::string& each : request.disks) choose(kDiskType, each, it.findings.at("disks").get<Texts>());
  for (const std::string& each : request.pools) choose(kPoolType, each, {});
  if (!request.disks.empty() || !request.pools.empty()) it.chosen_storage = chosen;
  return untested;
}

Examined examine(const FoundCluster& cluster, const Texts& nodes) {
  Examined it{cluster.handle, cluster.name,
              test_request(cluster.name, "computer validate",
                           {{"names", nodes}, {"existing", !cluster.name.empty()}, {"checkNames", true}})};
  if (!it.findings.value("administrator", true))
    raise({ERROR_ACCESS_DENIED, "You do not have administrative privileges on the server '" + nodes.front() +
                                    "'. Validate as an administrator of the nodes."});
  for (const std::string& name : nodes) {
    nlohmann::json status =
        test_request({}, "computer status", {{"name", name}, {"with", Texts{"system", "features"}}});
    if (!status.at("answers").get<bool>())
      it.silent.push_back("Computer " + name + " does not answer, because it is " +
                          (status.at("power") == "Off" ? "switched off." : "cut off."));
    else if (status.at("simulated").get<bool>())
      it.computers.push_back(std::move(status));
  }
  return it;
}

// Explains why the requested test or category `name` did not run. Returns "" if any of its tests ran, or the user
// excluded all of them.
std::string why_unexamined(const std::string& name, const std::vector<TestResult>& results) {
  const auto is_meant = [&](const auto& test) { return is_among(test, {name}); };
  if (std::ranges::none_of(validation_tests(), is_meant))
    return "There is no test or category '" + printable(name) + "'.";
  std::string why;
  for (const TestResult& each : results) {
    if (!is_meant(each)) continue;
    if (each.outcome != TestOutcome::NotRun) return {};
    if (why.empty() || !each.details.empty())
      why = '\'' + name + "' was not run. " + (each.details.empty() ? "It is not simulated." : each.details.front());
  }
  return why;
}

}  // namespace

const char* name_of(TestOutcome outcome) {
  constexpr const char* kNames[] = {"Not run", "Success", "Warning", "Failure"};
  return kNames[static_cast<std::size_t>(outcome)];
}

std::string Validation::verdict() const {
  constexpr const char* kVerdicts[] = {"NotApplicable", "ClusterApproved", "ClusterConditionallyApproved",
                                       "HadFailures"};
  // Always begin the verdict with HadUnselectedTests, because some of Microsoft's tests are not simulated.
  return std::string("HadUnselectedTests, ") + kVerdicts[static_cast<std::size_t>(outcome)];
}

std::string Validation::summary() const {
  constexpr const char* kMeanings[] = {"Nothing was validated.", "All that ran have passed.",
                                       "Review the warnings in the report.",
                                       "The configuration is not suitable for clustering."};
  return "Testing has completed for the tests you selected; " +
         std::to_string(std::ranges::count(results, TestOutcome::NotRun, &TestResult::outcome)) + " of " +
         std::to_string(results.size()) + " were not run. " + kMeanings[static_cast<std::size_t>(outcome)];
}

std::vector<TestResult> list_tests(const ValidationRequest& request) {
  std::vector<TestResult> all;
  for (const ValidationTest& each : validation_tests())
    if (is_wanted(each, request)) all.push_back({each.category, each.name, each.description});
  return all;
}

Validation validate(std::optional<Handle> cluster, const ValidationRequest& request) {
  Validation done{request.nodes};
  if (cluster && done.nodes.empty()) done.nodes = sorted_names(cluster->list(CLUSTER_ENUM_NODE));
  if (done.nodes.empty()) refuse_argument("Name the nodes or the cluster to validate.");
  done.nodes = test_request({}, "computer resolve", {{"names", done.nodes}}).get<Texts>();
  const FoundCluster found =
      cluster ? FoundCluster{cluster, client::name_of_cluster(cluster->cluster())} : cluster_of_any(done.nodes);
  if (!cluster && found.handle) done.nodes = with_running_nodes(done.nodes, *found.handle);
  Examined it = examine(found, done.nodes);
  require_feature(it);
  done.unexamined = choose_storage(it, request);

  for (const ValidationTest& test : validation_tests()) {
    if (!is_wanted(test, request)) continue;
    TestFinding finding = test.run ? test.run(it) : TestFinding{TestOutcome::NotRun, {}};
    done.outcome = std::max(done.outcome, finding.outcome);
    done.results.push_back({test.category, test.name, test.description, finding.outcome, std::move(finding.details)});
  }
  done.unexamined.insert(done.unexamined.begin(), it.silent.begin(), it.silent.end());
  for (const std::string& name : request.included)
    if (std::string why = why_unexamined(name, done.results); !why.empty()) done.unexamined.push_back(std::move(why));
  if (!done.unexamined.empty() && done.outcome == TestOutcome::Success) done.outcome = TestOutcome::Warning;
  if (!it.silent.empty()) done.outcome = TestOutcome::Failure;
  return done;
}

}  // namespace clus::tasks
