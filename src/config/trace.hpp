#pragma once
// What CLUSAPI_TRACE, or else the key "trace", asks for.
#include <optional>
#include <string>

namespace clus::config {

struct TraceSetting {
  bool is_on = false;
  std::string file{};  // absolute; empty: standard error
  bool as_json = false;
  bool is_mistaken = false;  // `file` is a word such as stderr:debug, by which nobody means a file
};

// Nothing in a program that has more rights than whoever has set its environment.
std::optional<std::string> trace_variable();

TraceSetting trace_setting();

}  // namespace clus::config
