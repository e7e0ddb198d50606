#pragma once
// The library's test interface, which does what no function of the API does. It is looked up at run time, so clusctl
// also starts with the clusapi.dll of Windows. docs/reference/test-interface.md
#include <memory>
#include <optional>
#include <string>
#include <type_traits>

#include "client/test_session.hpp"
#include "failure.hpp"
#include "json.hpp"

namespace clusctl {

using clus::client::has_test_interface;

// Lets calls of this process bypass the faults of functions: "all" or "reads". It opens no state folder.
void bypass_faults(const char* calls);

// Keeps the calls of this process out of the trace. CLUSAPI_TRACE stays set for all that it starts.
void leave_trace_to_command();

// The failure of a request.
struct Refusal : Failure {
  std::string cause;  // as the library tells it; may be empty
};

// Like any handle, it keeps the library on its state folder. Its functions throw a Refusal.
class Session {
 public:
  explicit Session(PCLUSAPI_TEST_NOTICE notice = nullptr);

  // An empty name means the local cluster.
  Json request(const char* operation, const std::string& cluster = {}, const Json& arguments = Json::object()) const;

 private:
  clus::client::TestSession session_;
};

// While it lives, this thread opens clusters through no node, so that clusctl also works on one that is down.
// Read the error of a call before it ends.
class FromAnywhere {
 public:
  FromAnywhere();

 private:
  std::optional<Session> session_;
};

}  // namespace clusctl
