#pragma once
// The rules of which the host warns. docs/guides/resource-dlls.md lists them by their names.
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
  std::string_view demand;  // a whole sentence
};
RuleText text_of(Rule rule);

// Returns the rule that a call of this function of clusapi breaks. `within` is the entry point that the calling thread
// is in; nothing for a thread of the DLL's own.
std::optional<Rule> rule_against(std::string_view function, std::optional<Entry> within);

}  // namespace clus::host
