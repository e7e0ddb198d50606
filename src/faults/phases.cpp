#include "faults/phases.hpp"

#include <algorithm>
#include <cstdint>

#include "base/error_names.hpp"
#include "base/format.hpp"
#include "base/text.hpp"

namespace clus::faults {
namespace {

constexpr unsigned kInCreate = 1, kInAdd = 2, kInEvict = 4, kInDestroy = 8;

struct PhaseInCalls {
  Phase phase{};
  bool is_of_node = false;
  unsigned calls = 0;
};
constexpr PhaseInCalls kPhasesInCalls[] = {
    {Phase::Initialize, false, kInCreate},
    {Phase::ValidateNodeState, true, kInCreate | kInAdd},
    {Phase::ValidateNetft, true, kInCreate | kInAdd},
    {Phase::ValidateClusDisk, true, kInCreate | kInAdd},
    {Phase::ConfigureClusSvc, true, kInCreate | kInAdd},
    {Phase::StartingClusSvc, true, kInCreate | kInAdd},
    {Phase::QueryClusterNameAccount, false, kInCreate},
    {Phase::ValidateClusterNameAccount, false, kInCreate},
    {Phase::CreateClusterAccount, false, kInCreate},
    {Phase::ConfigureClusterAccount, false, kInCreate},
    {Phase::FormingCluster, false, kInCreate},
    {Phase::AddClusterProperties, false, kInCreate},
    {Phase::CreateResourceTypes, false, kInCreate},
    {Phase::CreateGroups, false, kInCreate},
    {Phase::CreateIPAddressResources, false, kInCreate},
    {Phase::CreateNetworkName, false, kInCreate},
    {Phase::ClusterGroupOnline, false, kInCreate},
    {Phase::GettingCurrentMembership, true, kInCreate | kInAdd},
    {Phase::AddNodeToCluster, true, kInCreate | kInAdd},
    {Phase::NodeUp, true, kInCreate | kInAdd},
    {Phase::CleanupCOs, false, kInDestroy},
    {Phase::OfflineGroup, false, kInDestroy},
    {Phase::EvictNode, true, kInEvict | kInDestroy},
    {Phase::CleanupNode, true, kInEvict | kInDestroy},
    {Phase::CoreGroupCleanup, false, kInDestroy},
    {Phase::FailureCleanup, true, kInCreate | kInAdd},
};

unsigned bit_of_call(std::string_view call) {
  if (call == kCreate) return kInCreate;
  if (call == kAdd) return kInAdd;
  if (call == kEvict) return kInEvict;
  return call == kDestroy ? kInDestroy : 0;
}

std::string number_and_name(const CallPhase& phase) {
  return std::to_string(static_cast<std::uint32_t>(phase.phase)) + " " + std::string(phase.name);
}

std::string list_of_phases(const std::vector<CallPhase>& phases) { return joined(phases, ", ", number_and_name); }

}  // namespace

std::vector<CallPhase> phases_of(std::string_view call) {
  std::vector<CallPhase> phases;
  for (const PhaseInCalls& each : kPhasesInCalls)
    if ((each.calls & bit_of_call(call)) != 0) phases.push_back({each.phase, phase_name(each.phase), each.is_of_node});
  return phases;
}

std::string objection_to_phase(const Fault& fault) {
  if (fault.kind != Kind::Phase) return {};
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

}  // namespace clus::faults
