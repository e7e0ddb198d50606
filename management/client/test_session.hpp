#pragma once
// The library's test interface, which does what no function of the API does. docs/reference/test-interface.md
// It owns its handle and the last reply, so each thread needs its own session.
#include "client/calls.hpp"
#include "clusapi/testing.h"

namespace clus::client {

// Microsoft's DLL has none.
bool has_test_interface();

// Like any handle, it keeps the library on its state folder.
class TestSession {
 public:
  explicit TestSession(PCLUSAPI_TEST_NOTICE notice = nullptr);

  // Takes and returns JSON. An empty name means the local cluster. The reply lasts until the next request.
  const char* request(const char* operation, const std::string& cluster = {},
                      const std::string& arguments = "{}") const;

 private:
  std::unique_ptr<std::remove_pointer_t<HCLUSTEST>, PCLUSAPI_TEST_CLOSE> handle_;
};

}  // namespace clus::client
