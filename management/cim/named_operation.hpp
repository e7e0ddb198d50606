#pragma once
// While one lives, `clusctl explore` attributes the API calls of this thread to a request of WMI, because the author of
// a client has never called those functions. They are not nested.
//
// Each function of engine.hpp keeps one on its stack. The library stores one name for each thread, so an inner
// operation would erase the name of the outer one.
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

  // A query in a loop is one query, and an ID differs in each run.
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
