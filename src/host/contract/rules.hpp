#pragma once
// The rules for resource DLLs whose violations the host logs as warnings. docs/guides/resource-dlls.md lists them.
#include <optional>
#include <string_view>

#include "host/contract/call.hpp"

namespace clus::host {

inline constexpr Millis kSlowCallMs = 300;

enum class Rule {
  SlowCall,
  ChangesCluster,
  WritesRegistry,
  NeedsWorker,
  SameCheckpoint,
  LateReport,
  WrongState,
  WrongHandle,
  OutputSize,
  LogFormat,
  MissingEntry,
  Unsupported,
};

struct RuleText {
  std::string_view name;
  std::string_view demand;  // what the rule requires, as a complete sentence
};
RuleText text_of(Rule rule);

// Returns the rule, if any, that a DLL breaks by calling the clusapi function `function`. `within` is the entry point
// that the calling thread is in, or nullopt for a thread that the DLL created.
std::optional<Rule> rule_against(std::string_view function, std::optional<Entry> within);

}  // namespace clus::host
