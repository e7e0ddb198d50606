#include "tasks/validation_tests.hpp"

#include <algorithm>
#include <functional>

#include "base/contains.hpp"
#include "base/text.hpp"
#include "tasks/disks.hpp"
#include "tasks/networks.hpp"
#include "tasks/parts.hpp"
#include "tasks/witness.hpp"

namespace clus::tasks {
namespace {

using ComputerFacts = nlohmann::json;

TestFinding finding_of(TestOutcome if_any, Texts problems) {
  return {problems.empty() ? TestOutcome::Success : if_any, std::move(problems)};
}

TestFinding not_run(const char* why) { return {TestOutcome::NotRun, {why}}; }

TestFinding needs_cluster(const Examined& it) {
  return not_run(it.is_stopped() ? "The cluster is not running." : "The nodes are not in a cluster.");
}

nlohmann::json ask_cluster(const Examined& it, const char* operation) {
  return test_request(it.cluster_name, operation, {});
}

// Reads a list, such as "networks" or "resources", from the cluster's stored state. Works without quorum.
nlohmann::json stored_list(const Examined& it, const char* list) {
  return test_request(it.cluster_name, "cluster show", {{"with", Texts{list}}}).at(list);
}

Texts problems_with(const Examined& it, const char* subject) {
  Texts problems;
  for (const auto& each : it.findings.at("problems"))
    if (each.at("subject") == subject) problems.push_back(each.at("text").get<std::string>());
  return problems;
}

TestFinding of_each_computer(const Examined& it, std::string (*describe)(const ComputerFacts&)) {
  if (it.computers.empty()) return not_run("No simulated computer answers.");
  Texts lines;
  for (const ComputerFacts& each : it.computers)
    lines.push_back(each.at("name").get<std::string>() + ": " + describe(each) + '.');
  return {TestOutcome::Success, lines};
}

// A function that returns a report line about a cluster object, or "" if there is nothing to report.
using Describe = std::function<std::string(const Handle&)>;

TestFinding of_each_object(const Examined& it, TestOutcome if_any, DWORD listed, CLUSTER_CONTROL_OBJECT kind,
                           const Describe& describe) {
  if (!it.cluster) return needs_cluster(it);
  Texts lines;
  for (const std::string& name : sorted_names(it.cluster->list(listed)))
    if (const auto each = it.cluster->try_open(kind, name))
      if (std::string line = describe(*each); !line.empty()) lines.push_back(std::move(line));
  return finding_of(if_any, lines);
}

TestFinding list_groups(const Examined& it) {
  return of_each_object(it, TestOutcome::Success, CLUSTER_ENUM_GROUP, CLUS_OBJECT_GROUP, [](const Handle& group) {
    return group.name() + " is on " + client::group_state(group.group()).second + '.';
  });
}

TestFinding list_networks(const Examined& it) {
  if (!it.cluster) return needs_cluster(it);
  Texts lines;
  for (const Network& each : networks_of(*it.cluster)) lines.push_back(each.name + ": " + each.subnet.text() + '.');
  return {TestOutcome::Success, lines};
}

TestFinding list_resources(const Examined& it) {
  return of_each_object(
      it, TestOutcome::Success, CLUSTER_ENUM_RESOURCE, CLUS_OBJECT_RESOURCE,
      [](const Handle& resource) { return resource.name() + ": " + resource.ask_text(CLCTL_GET_RESOURCE_TYPE) + '.'; });
}

CLUSTER_RESOURCE_STATE state_of(const Handle& resource) {
  return GetClusterResourceState(resource.resource(), nullptr, nullptr, nullptr, nullptr);
}

TestFinding check_quorum(const Examined& it) {
  if (it.is_stopped()) return {TestOutcome::Warning, {"The cluster " + it.cluster_name + " has no quorum."}};
  if (!it.cluster) return needs_cluster(it);
  Texts problems = quorum_warnings(*it.cluster);
  const auto witness = it.cluster->try_open(CLUS_OBJECT_RESOURCE, witness_of(*it.cluster));
  if (witness && state_of(*witness) != ClusterResourceOnline)
    problems.push_back("The witness " + witness->name() + " is not online.");
  return finding_of(TestOutcome::Warning, std::move(problems));
}

std::string unknown_state(const Handle& object) { return "The state of " + object.name() + " cannot be read."; }

std::string problem_of_resource(const Handle& resource) {
  const CLUSTER_RESOURCE_STATE state = state_of(resource);
  if (state == ClusterResourceOnline || state == ClusterResourceOffline) return {};
  if (state == ClusterResourceStateUnknown) return unknown_state(resource);
  return "The resource " + resource.name() + (state == ClusterResourceFailed ? " has failed." : " is pending.");
}

// Warns of failed and pending resources. Also enumerates the shared volumes, in case CLUSTER_ENUM_RESOURCE omits them.
TestFinding check_resources(const Examined& it) {
  if (!it.cluster) return needs_cluster(it);
  Texts problems;
  for (const DWORD listed : {DWORD{CLUSTER_ENUM_RESOURCE}, DWORD{CLUSTER_ENUM_SHARED_VOLUME_RESOURCE}})
    for (const std::string& each :
         of_each_object(it, TestOutcome::Warning, listed, CLUS_OBJECT_RESOURCE, problem_of_resource).details)
      if (!contains(problems, each)) problems.push_back(each);
  return finding_of(TestOutcome::Warning, std::move(problems));
}

TestFinding check_nodes(const Examined& it) {
  if (it.is_stopped()) return {TestOutcome::Warning, {"No node is up, because the cluster is not running."}};
  if (!it.cluster) return of_each_computer(it, [](const ComputerFacts&) { return std::string("in no cluster"); });
  return of_each_object(it, TestOutcome::Warning, CLUSTER_ENUM_NODE, CLUS_OBJECT_NODE, [](const Handle& node) {
    const CLUSTER_NODE_STATE state = GetClusterNodeState(node.node());
    if (state == ClusterNodeStateUnknown) return unknown_state(node);
    return state == ClusterNodeDown ? "The node " + node.name() + " is down." : "";
  });
}

TestFinding check_hyper_v(const Examined& it) {
  Texts lacking;
  for (const ComputerFacts& each : it.computers)
    if (std::ranges::none_of(each.at("features").get<Texts>(),
                             [](const std::string& name) { return same_folded(name, "Hyper-V"); }))
      lacking.push_back(each.at("name").get<std::string>() + " lacks the feature Hyper-V.");
  return lacking.size() == it.computers.size() ? not_run("No node has the feature Hyper-V.")
                                               : finding_of(TestOutcome::Warning, lacking);
}

TestFinding list_memory(const Examined& it) {
  return of_each_computer(it,
                          [](const ComputerFacts& each) { return each.at("system").at("memoryMb").dump() + " MB"; });
}

TestFinding list_systems(const Examined& it) {
  return of_each_computer(it, [](const ComputerFacts& each) {
    return each.at("system").value("product", "") + ", " + each.at("system").value("version", "");
  });
}

TestFinding list_services(const Examined& it) {
  return of_each_computer(it, [](const ComputerFacts& each) { return "ClusSvc is " + each.value("service", ""); });
}

TestFinding list_computers(const Examined& it) {
  return of_each_computer(it, [](const ComputerFacts& each) {
    return each.value("hostName", "") + ", " + each.at("system").at("processors").dump() + " processors";
  });
}

std::size_t network_count(const Examined& it) {
  if (it.is_stopped()) return stored_list(it, "networks").size();
  return it.cluster ? it.cluster->list(CLUSTER_ENUM_NETWORK).size() : it.findings.at("networks").size();
}

// Returns the names of the reachable simulated computers, whether or not their cluster service runs.
Texts tested_nodes(const Examined& it) {
  Texts names;
  for (const ComputerFacts& each : it.computers) names.push_back(each.at("name").get<std::string>());
  return names;
}

bool is_tested(const Examined& it, const std::string& node) {
  return std::ranges::any_of(tested_nodes(it), [&](const std::string& each) { return same_folded(each, node); });
}

TestFinding check_routes(const Examined& it) {
  Texts problems = problems_with(it, "network");
  if (problems.empty() && network_count(it) == 0) return not_run("No adapter is described.");
  return finding_of(TestOutcome::Failure, std::move(problems));
}

CLUSTER_NETINTERFACE_STATE state_of_interface(const Handle& adapter) {
  return GetClusterNetInterfaceState(adapter.as<HNETINTERFACE>());
}

bool has_fault(const Examined& it, const std::string& interface_name) {
  return std::ranges::any_of(ask_cluster(it, "fault list"), [&](const nlohmann::json& each) {
    return each.at("kind") == "interface" && each.at("name") == interface_name;
  });
}

// Returns a message if a network interface has failed, or else "". A down node's interface reads as Unavailable, and
// counts as failed if a fault was injected into it.
std::string why_disconnected(const Examined& it, const Handle& adapter) {
  const CLUSTER_NETINTERFACE_STATE state = state_of_interface(adapter);
  if (state == ClusterNetInterfaceStateUnknown) return unknown_state(adapter);
  const bool has_failed = state == ClusterNetInterfaceUnavailable
                              ? is_tested(it, Properties(adapter).text("Node")) && has_fault(it, adapter.name())
                              : state == ClusterNetInterfaceFailed;
  return has_failed ? "The interface " + adapter.name() + " has failed." : "";
}

bool answers(const std::string& address) {
  return test_request({}, "computer status", {{"name", address}}).at("answers").get<bool>();
}

std::string why_unreachable(const Examined& it, const Handle& adapter) {
  const CLUSTER_NETINTERFACE_STATE state = state_of_interface(adapter);
  if (state != ClusterNetInterfaceUnreachable && state != ClusterNetInterfaceUnavailable)
    return why_disconnected(it, adapter);
  const Properties values(adapter);
  if (state == ClusterNetInterfaceUnavailable) {
    const std::string address = values.text("Address");
    if (address.empty() || !is_tested(it, values.text("Node")) || answers(address)) return {};
  }
  return "The interface " + adapter.name() + " cannot be reached on the network " + values.text("Network") + '.';
}

Texts problems_of_interfaces(const Examined& it, const Describe& describe) {
  if (!it.cluster) return {};
  return of_each_object(it, TestOutcome::Warning, CLUSTER_ENUM_NETINTERFACE, CLUS_OBJECT_NETINTERFACE, describe)
      .details;
}

// Returns a message for each failed adapter of the tested computers, and with `checks_reach` for each unreachable one.
// Used for a cluster without quorum, whose network interfaces cannot be queried.
Texts problems_of_adapters(const Examined& it, bool checks_reach) {
  Texts problems;
  for (const std::string& node : tested_nodes(it)) {
    const nlohmann::json adapters = test_request({}, "computer show", {{"name", node}}).at("adapters");
    for (const auto& each : adapters.items()) {
      const std::string name = node + " - " + each.key(), address = each.value().value("address", "");
      if (checks_reach && !address.empty() && !answers(address))
        problems.push_back("The interface " + name + " cannot be reached.");
      else if (has_fault(it, name))
        problems.push_back("The interface " + name + " has failed.");
    }
  }
  return problems;
}

TestFinding check_addresses(const Examined& it) {
  if (TestFinding routes = check_routes(it); !routes.details.empty()) return routes;
  if (it.is_stopped()) return finding_of(TestOutcome::Warning, problems_of_adapters(it, false));
  return finding_of(TestOutcome::Warning,
                    problems_of_interfaces(it, [&](const Handle& each) { return why_disconnected(it, each); }));
}

// If a network partition separates the tested nodes, returns a message for each node on the split-off side. A ping
// would not detect the partition, because both sides still answer a workstation.
Texts problems_of_split(const Examined& it) {
  Texts problems;
  if (it.cluster_name.empty() || it.computers.empty()) return problems;
  bool has_other_side = false;
  const nlohmann::json membership = ask_cluster(it, "membership show");
  for (const auto& each : membership.at("nodes")) {
    const auto name = each.at("name").get<std::string>();
    if (!is_tested(it, name)) continue;
    if (each.at("splitOff").get<bool>())
      problems.push_back("The node " + name + " is split off from other nodes.");
    else
      has_other_side = true;
  }
  return has_other_side ? problems : Texts();
}

// Runs "Validate Network Communication". A failed or unreachable interface is only a warning, because Microsoft's
// "Understanding Cluster Validation Tests: Network" does not call that a failure.
TestFinding check_communication(const Examined& it) {
  if (!it.silent.empty()) return {TestOutcome::Failure, it.silent};
  if (Texts split = problems_of_split(it); !split.empty()) return {TestOutcome::Failure, std::move(split)};
  if (TestFinding routes = check_routes(it); !routes.details.empty()) return routes;
  Texts problems = it.is_stopped()
                       ? problems_of_adapters(it, true)
                       : problems_of_interfaces(it, [&](const Handle& each) { return why_unreachable(it, each); });
  if (network_count(it) == 1)
    problems.emplace_back("The nodes have one network only, which is a single point of failure.");
  return finding_of(TestOutcome::Warning, std::move(problems));
}

// Returns a message for each lost disk path of a cluster without quorum, derived from the injected faults.
Texts path_faults(const Examined& it) {
  Texts problems;
  for (const auto& each : ask_cluster(it, "fault list")) {
    if (each.at("at") != "path") continue;
    const std::string disk = each.at("kind") == "type" ? "the shared disks" : each.at("name").get<std::string>();
    for (const std::string& node : each.at("nodes").empty() ? tested_nodes(it) : each.at("nodes").get<Texts>())
      if (is_tested(it, node)) problems.push_back("The node " + node + " has no path to " + disk + '.');
  }
  return problems;
}

std::size_t clustered_disk_count(const Examined& it) {
  if (!it.is_stopped()) return it.cluster ? resources_of_type(*it.cluster, kDiskType).size() : 0;
  const auto is_disk = [](const nlohmann::json& each) { return same_folded(each.value("type", ""), kDiskType); };
  return static_cast<std::size_t>(std::ranges::count_if(stored_list(it, "resources"), is_disk));
}

Texts lost_paths(const Examined& it) {
  if (it.is_stopped()) return path_faults(it);
  Texts problems;
  if (!it.cluster) return problems;
  for (const auto& [disk, nodes] : disks_without_path(*it.cluster, tested_nodes(it)))
    for (const std::string& node : !it.chosen_storage || contains(it.chosen_resources, disk) ? nodes : Texts())
      problems.push_back("The node " + node + " has no path to " + disk + '.');
  if (!problems.empty()) return problems;
  // A path fault injected for a whole resource type also affects shared disks that are not clustered.
  for (const auto& each : ask_cluster(it, "fault list")) {
    if (each.at("kind") != "type" || each.at("at") != "path") continue;
    const auto nodes = each.at("nodes").get<Texts>();
    if (nodes.empty() || std::ranges::any_of(nodes, [&](const std::string& node) { return is_tested(it, node); }))
      return {"A node has no path to the shared disks."};
  }
  return {};
}

TestFinding list_disks(const Examined& it) {
  if (it.chosen_storage && it.chosen_storage->empty()) return not_run("None of the named storage can be tested.");
  const std::size_t count = std::max(it.findings.at("disks").size(), clustered_disk_count(it));
  if (count == 0 && !it.chosen_storage) return not_run("No disk is visible to several nodes.");
  if (Texts problems = lost_paths(it); !problems.empty()) return {TestOutcome::Warning, std::move(problems)};
  return {TestOutcome::Success, it.chosen_storage.value_or(Texts{"Shared disks: " + std::to_string(count) + '.'})};
}

TestFinding check_domain(const Examined& it) {
  if (const Texts problems = problems_with(it, "domain"); !problems.empty()) return {TestOutcome::Failure, problems};
  if (!it.findings.value("workgroup", false)) return {TestOutcome::Success, {}};
  return {TestOutcome::Warning,
          {"The nodes are in a workgroup, so the cluster can have no account in Active Directory."}};
}

TestFinding check_membership(const Examined& it) {
  return finding_of(TestOutcome::Warning, problems_with(it, "membership"));
}

TestFinding check_release(const Examined& it) { return finding_of(TestOutcome::Failure, problems_with(it, "release")); }

TestFinding check_services(const Examined& it) { return finding_of(TestOutcome::Failure, it.silent); }

constexpr char kClusterCategory[] = "Cluster Configuration", kHyperVCategory[] = "Hyper-V Configuration",
               kSystemCategory[] = "System Configuration";

// All validation tests. "List Nodes" and "Validate Node Membership" are our additions to Microsoft's list.
constexpr ValidationTest kValidationTests[] = {
    {kClusterCategory, "List Cluster Core Groups", "Lists the groups and their owners.", list_groups},
    {kClusterCategory, "List Cluster Network Information", "Lists the networks of the cluster.", list_networks},
    {kClusterCategory, "List Cluster Resources", "Lists the resources.", list_resources},
    {kClusterCategory, "List Cluster Volumes"},
    {kClusterCategory, "List Clustered Roles", "Lists the groups and their owners.", list_groups},
    {kClusterCategory, "Validate Quorum Configuration", "Checks whether a witness is missing or not online.",
     check_quorum},
    {kClusterCategory, "Validate Resource Status", "Checks for failed and pending resources.", check_resources},
    {kClusterCategory, "Validate Service Principal Name"},
    {kClusterCategory, "Validate Volume Consistency"},
    {kHyperVCategory, "List Hyper-V Virtual Machine Information"},
    {kHyperVCategory, "List Information About Servers Running Hyper-V"},
    {kHyperVCategory, "Validate Compatibility of Virtual Fibre Channel SANs for Hyper-V"},
    {kHyperVCategory, "Validate Hyper-V Integration Services Version"},
    {kHyperVCategory, "Validate Hyper-V Memory Resource Pool Compatibility"},
    {kHyperVCategory, "Validate Hyper-V Network Resource Pool And Virtual Switch Compatibility"},
    {kHyperVCategory, "Validate Hyper-V Processor Resource Pool Compatibility"},
    {kHyperVCategory, "Validate Hyper-V Role Installed", "Checks whether all nodes have Hyper-V, if any has.",
     check_hyper_v},
    {kHyperVCategory, "Validate Hyper-V Storage Resource Pool Compatibility"},
    {kHyperVCategory, "Validate Hyper-V Virtual Machine Network Configuration"},
    {kHyperVCategory, "Validate Hyper-V Virtual Machine Storage Configuration"},
    {kHyperVCategory, "Validate Matching Processor Manufacturers"},
    {"Inventory", "List BIOS Information"},
    {"Inventory", "List Environment Variables"},
    {"Inventory", "List Fibre Channel Host Bus Adapters"},
    {"Inventory", "List iSCSI Host Bus Adapters"},
    {"Inventory", "List Memory Information", "Lists the memory of each node.", list_memory},
    {"Inventory", "List Nodes", "Lists the nodes and their states.", check_nodes},
    {"Inventory", "List Operating System Information", "Lists the edition and version of each node.", list_systems},
    {"Inventory", "List Plug and Play Devices"},
    {"Inventory", "List Running Processes"},
    {"Inventory", "List SAS Host Bus Adapters"},
    {"Inventory", "List Services Information", "Lists the simulated services.", list_services},
    {"Inventory", "List Software Updates"},
    {"Inventory", "List System Drivers"},
    {"Inventory", "List System Information", "Lists the name and processors of each node.", list_computers},
    {"Inventory", "List Unsigned Drivers"},
    {"Network", "List Network Binding Order"},
    {"Network", "Validate Cluster Network Configuration"},
    {"Network", "Validate IP Configuration", "Checks for duplicate addresses, missing routes and failed interfaces.",
     check_addresses},
    {"Network", "Validate Multiple Subnet Properties"},
    {"Network", "Validate Network Communication", "Checks that there are several networks, and that all work.",
     check_communication},
    {"Network", "Validate Windows Firewall Configuration"},
    {"Storage", "List Disks", "Counts the shared disks, and checks their paths.", list_disks},
    {"Storage", "List Potential Cluster Disks", "Counts the shared disks, and checks their paths.", list_disks},
    {"Storage", "Validate CSV Network Bindings"},
    {"Storage", "Validate CSV Settings"},
    {"Storage", "Validate Disk Access Latency"},
    {"Storage", "Validate Disk Arbitration"},
    {"Storage", "Validate Disk Failover"},
    {"Storage", "Validate File System"},
    {"Storage", "Validate Microsoft MPIO-based disks"},
    {"Storage", "Validate Multiple Arbitration"},
    {"Storage", "Validate SCSI device Vital Product Data (VPD)"},
    {"Storage", "Validate SCSI-3 Persistent Reservation"},
    {"Storage", "Validate Simultaneous Failover"},
    {"Storage Spaces Direct", "List Disks for Storage Spaces Direct"},
    {"Storage Spaces Direct", "List Storage Enclosures"},
    {"Storage Spaces Direct", "List Storage Pools"},
    {"Storage Spaces Direct", "Verify Node and Disk Configuration"},
    {"Storage Spaces Direct", "Verify Unique Enclosure Identifiers"},
    {kSystemCategory, "Validate Active Directory Configuration", "Checks whether the nodes are in one domain.",
     check_domain},
    {kSystemCategory, "Validate All Drivers Signed"},
    {kSystemCategory, "Validate Cluster Service and Driver Settings"},
    {kSystemCategory, "Validate Memory Dump Settings"},
    {kSystemCategory, "Validate Node Membership", "Checks whether a node belongs to another cluster.",
     check_membership},
    {kSystemCategory, "Validate Operating System Edition"},
    {kSystemCategory, "Validate Operating System Installation Option"},
    {kSystemCategory, "Validate Operating System Version",
     "Checks whether the releases of the nodes can share a cluster.", check_release},
    {kSystemCategory, "Validate Required Services", "Checks whether each computer runs.", check_services},
    {kSystemCategory, "Validate Same Processor Architecture"},
    {kSystemCategory, "Validate Service Pack Levels"},
    {kSystemCategory, "Validate Software Update Levels"},
    {kSystemCategory, "Validate System Drive Variable"},
};

}  // namespace

std::span<const ValidationTest> validation_tests() { return kValidationTests; }

}  // namespace clus::tasks
