#pragma once
// A NamedOperation labels this thread's cluster API calls with the WMI request that causes them. `clusctl explore` then
// reports that request, which the user wrote, instead of API functions that the user never called.
//
// Each engine function that serves a request keeps a NamedOperation on its stack. Do not nest them: clusapi stores one
// name per thread, so the inner object would erase the outer name.
#include <nlohmann/json.hpp>
#include <string>

#include "clusapi/testing.h"

namespace clus::cim {

class NamedOperation {
 public:
  explicit NamedOperation(const std::string& text) {
    const nlohmann::json arguments{{"operation", without_literals(text)}};
    report(arguments.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
  }
  ~NamedOperation() { report(nullptr); }
  NamedOperation(const NamedOperation&) = delete;
  NamedOperation& operator=(const NamedOperation&) = delete;

 private:
  static void report(const char* arguments) { ClusapiTestRequest(nullptr, nullptr, "calls for", arguments, nullptr); }

  // Replaces each quoted literal with "?", and truncates the text. A query then has the same name in each loop
  // iteration and each run, even if it contains a generated ID.
  static std::string without_literals(const std::string& text) {
    constexpr std::size_t kLongest = 200;
    std::string shown;
    for (std::size_t at = 0; at < text.size() && shown.size() < kLongest; ++at) {
      const char first = text[at];
      const bool is_quote = first == '\'' || first == '"';
      shown += is_quote ? '?' : first;
      while (is_quote && ++at < text.size() && text[at] != first)
        if (text[at] == '\\') ++at;
    }
    return shown;
  }
};

}  // namespace clus::cim
