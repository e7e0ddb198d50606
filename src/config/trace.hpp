#pragma once
// The settings of the API call trace, from CLUSAPI_TRACE or else the configuration key "trace".
#include <optional>
#include <string>

namespace clus::config {

struct TraceSetting {
  bool is_on = false;
  std::string file{};  // absolute path of the trace; empty for standard error
  bool as_json = false;
  bool is_mistaken = false;  // the setting is not a usable path, such as "stderr:debug", so no trace is written
};

// Returns CLUSAPI_TRACE. Returns nothing if it is not set, or in a Linux program with raised privileges (setuid).
std::optional<std::string> trace_variable();

TraceSetting trace_setting();

}  // namespace clus::config
