#include "setup/phases.hpp"

#include <algorithm>
#include <cstdint>

#include "base/text.hpp"

namespace clus::setup {
namespace {

constexpr unsigned kInCreate = 1, kInAdd = 2, kInEvict = 4, kInDestroy = 8;

struct PhaseInCalls {
  CallPhase phase;
  unsigned calls = 0;
};
constexpr PhaseInCalls kPhasesInCalls[] = {
    {{Phase::Initialize, "Initialize", false}, kInCreate},
    {{Phase::ValidateNodeState, "ValidateNodeState", true}, kInCreate | kInAdd},
    {{Phase::ValidateNetft, "ValidateNetft", true}, kInCreate | kInAdd},
    {{Phase::ValidateClusDisk, "ValidateClusDisk", true}, kInCreate | kInAdd},
    {{Phase::ConfigureClusSvc, "ConfigureClusSvc", true}, kInCreate | kInAdd},
    {{Phase::StartingClusSvc, "StartingClusSvc", true}, kInCreate | kInAdd},
    {{Phase::QueryClusterNameAccount, "QueryClusterNameAccount", false}, kInCreate},
    {{Phase::ValidateClusterNameAccount, "ValidateClusterNameAccount", false}, kInCreate},
    {{Phase::ConfigureClusterAccount, "ConfigureClusterAccount", false}, kInCreate},
    {{Phase::FormingCluster, "FormingCluster", false}, kInCreate},
    {{Phase::AddClusterProperties, "AddClusterProperties", false}, kInCreate},
    {{Phase::CreateResourceTypes, "CreateResourceTypes", false}, kInCreate},
    {{Phase::CreateGroups, "CreateGroups", false}, kInCreate},
    {{Phase::CreateIPAddressResources, "CreateIPAddressResources", false}, kInCreate},
    {{Phase::CreateNetworkName, "CreateNetworkName", false}, kInCreate},
    {{Phase::ClusterGroupOnline, "ClusterGroupOnline", false}, kInCreate},
    {{Phase::GettingCurrentMembership, "GettingCurrentMembership", true}, kInCreate | kInAdd},
    {{Phase::AddNodeToCluster, "AddNodeToCluster", true}, kInCreate | kInAdd},
    {{Phase::NodeUp, "NodeUp", true}, kInCreate | kInAdd},
    {{Phase::CleanupCOs, "CleanupCOs", false}, kInDestroy},
    {{Phase::OfflineGroup, "OfflineGroup", false}, kInDestroy},
    {{Phase::EvictNode, "EvictNode", true}, kInEvict | kInDestroy},
    {{Phase::CleanupNode, "CleanupNode", true}, kInEvict | kInDestroy},
    {{Phase::CoreGroupCleanup, "CoreGroupCleanup", false}, kInDestroy},
    {{Phase::FailureCleanup, "FailureCleanup", true}, kInCreate | kInAdd},
};

unsigned bit_of_call(std::string_view call) {
  if (call == faults::kCreate) return kInCreate;
  if (call == faults::kAdd) return kInAdd;
  if (call == faults::kEvict) return kInEvict;
  return call == faults::kDestroy ? kInDestroy : 0;
}

std::string number_and_name(const CallPhase& phase) {
  return std::to_string(static_cast<std::uint32_t>(phase.phase)) + " " + std::string(phase.name);
}

std::string list_of_phases(const std::vector<CallPhase>& phases) {
  std::string text;
  for (const CallPhase& phase : phases) text += (text.empty() ? "" : ", ") + number_and_name(phase);
  return text;
}

}  // namespace

std::vector<CallPhase> phases_of(std::string_view call) {
  std::vector<CallPhase> phases;
  for (const PhaseInCalls& each : kPhasesInCalls)
    if ((each.calls & bit_of_call(call)) != 0) phases.push_back(each.phase);
  return phases;
}

std::string objection_to_phase(const faults::Fault& fault) {
  if (fault.kind != faults::Kind::Phase) return {};
  std::vector<CallPhase> phases = phases_of(fault.name);
  if (phases.empty())
    return '"' + printable(fault.name) + "\" is not a setup call. The calls are create, add, evict and destroy.";
  const auto found = std::ranges::find(phases, static_cast<Phase>(fault.phase), &CallPhase::phase);
  if (found == phases.end())
    return "The call " + fault.name + " has no phase " + std::to_string(fault.phase) + ". Its phases are " +
           list_of_phases(phases) + ".";
  if (!fault.nodes.empty() && !found->is_of_node) {
    const std::string named = number_and_name(*found);
    std::erase_if(phases, [](const CallPhase& each) { return !each.is_of_node; });
    return "Phase " + named + " applies to the whole cluster, so its fault takes no node. The phases of a node are " +
           list_of_phases(phases) + ".";
  }
  return {};
}

}  // namespace clus::setup
