#include "host/contract/rules.hpp"

#include <algorithm>
#include <initializer_list>

namespace clus::host {
namespace {

bool begins_with_any(std::string_view function, std::initializer_list<std::string_view> beginnings) {
  return std::any_of(beginnings.begin(), beginnings.end(), [&](auto each) { return function.starts_with(each); });
}

bool changes_cluster(std::string_view function) {
  if (begins_with_any(function, {"CreateClusterNotifyPort", "AddClusterResourceNode", "RemoveClusterResourceNode"}))
    return false;
  return begins_with_any(function, {"CreateCluster",
                                    "DeleteCluster",
                                    "DestroyCluster",
                                    "AddCluster",
                                    "RemoveCluster",
                                    "EvictCluster",
                                    "MoveCluster",
                                    "ChangeClusterResourceGroup",
                                    "OnlineCluster",
                                    "OfflineCluster",
                                    "RestartCluster",
                                    "FailCluster",
                                    "PauseCluster",
                                    "ResumeCluster",
                                    "SetClusterResourceDependencyExpression",
                                    "SetGroupDependencyExpression",
                                    "SetClusterGroupSetDependencyExpression",
                                    "AddCrossCluster",
                                    "RemoveCrossCluster",
                                    "ClusterCreateAffinityRule",
                                    "ClusterRemoveAffinityRule"});
}

bool writes_registry(std::string_view function) {
  return begins_with_any(function, {"ClusterRegCreateKey", "ClusterRegDelete", "ClusterRegSet"}) ||
         function == "ClusterRegCloseBatch" || function == "ClusterRegCloseBatchEx";
}

// Returns whether a clusapi function must be called on a worker thread. On Windows these functions take locks that the
// cluster service may hold while it waits for the entry point.
bool needs_worker(std::string_view function) {
  return begins_with_any(function,
                         {"ClusterResourceControl", "ClusterResourceTypeControl", "ClusterGroupControl", "SetCluster",
                          "AddClusterResourceNode", "RemoveClusterResourceNode", "CanResourceBeDependent"});
}

bool may_write_registry(Entry entry) {
  return entry != Entry::Open && entry != Entry::Close && entry != Entry::Online && entry != Entry::Offline &&
         entry != Entry::Terminate;
}

}  // namespace

RuleText text_of(Rule rule) {
  switch (rule) {
    case Rule::SlowCall:
      return {"slow-call", "An entry point should return within 300 ms; leave longer work to a worker thread."};
    case Rule::ChangesCluster:
      return {"changes-cluster", "A resource DLL must not create, delete, move, start or stop objects of the cluster."};
    case Rule::WritesRegistry:
      return {"writes-registry",
              "Open, Close, Online, Offline and Terminate must not write to the cluster registry; write in a control "
              "or on a worker thread."};
    case Rule::NeedsWorker:
      return {"needs-worker", "In an entry point this function can deadlock on Windows; call it on a worker thread."};
    case Rule::SameCheckpoint:
      return {"same-checkpoint", "A pending state counts only with a new CheckPoint; raise it for each report."};
    case Rule::LateReport:
      return {"late-report",
              "SetResourceStatus is for a pending resource only; let Terminate wait for the worker that reports."};
    case Rule::WrongState:
      return {"wrong-state", "A status report must have the requested state, its pending state, or a failure."};
    case Rule::WrongHandle:
      return {"wrong-handle",
              "A callback takes the handle that Open was given, until Close, or the context of a control, once."};
    case Rule::OutputSize:
      return {"output-size", "A control must stay within OutBufferSize; return ERROR_MORE_DATA and the needed size."};
    case Rule::LogFormat:
      return {"log-format", "LogEvent takes the format of FormatMessage, not of printf: %1 or %2!u!."};
    case Rule::MissingEntry:
      return {"missing-entry", "Only Arbitrate and Release may be NULL in the function table."};
    case Rule::Unsupported:
      break;
  }
  return {"unsupported", "This host does not have that callback, and returns ERROR_CALL_NOT_IMPLEMENTED."};
}

std::optional<Rule> rule_against(std::string_view function, std::optional<Entry> within) {
  if (changes_cluster(function)) return Rule::ChangesCluster;
  if (!within) return std::nullopt;
  if (writes_registry(function) && !may_write_registry(*within)) return Rule::WritesRegistry;
  if (needs_worker(function)) return Rule::NeedsWorker;
  return std::nullopt;
}

}  // namespace clus::host
