#pragma once
// A client of the library's test interface (docs/reference/test-interface.md), which offers the operations that the
// cluster API lacks. A TestSession stores its last reply, so each thread needs its own session.
#include "client/calls.hpp"
#include "clusapi/testing.h"

namespace clus::client {

// Returns whether the loaded cluster library has the test interface. Microsoft's DLL does not.
bool has_test_interface();

// An open session of clusapi's test interface. Like any API handle, it keeps clusapi from switching to another folder
// of simulated clusters.
class TestSession {
 public:
  explicit TestSession(PCLUSAPI_TEST_NOTICE notice = nullptr);

  // Runs a test operation with JSON arguments. Returns the JSON reply, which is valid until the next request. An empty
  // `cluster` means the local cluster.
  const char* request(const char* operation, const std::string& cluster = {},
                      const std::string& arguments = "{}") const;

 private:
  std::unique_ptr<std::remove_pointer_t<HCLUSTEST>, PCLUSAPI_TEST_CLOSE> handle_;
};

}  // namespace clus::client
