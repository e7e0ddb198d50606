#include "client/test_session.hpp"

namespace clus::client {

bool has_test_interface() { return CLUS_FIND_FUNCTION(ClusapiTestOpen) != nullptr; }

TestSession::TestSession(PCLUSAPI_TEST_NOTICE notice) : handle_(nullptr, CLUS_NEWER_FUNCTION(ClusapiTestClose)) {
  HCLUSTEST opened = nullptr;
  check(CLUS_NEWER_FUNCTION(ClusapiTestOpen)(CLUSAPI_TEST_VERSION, notice, nullptr, &opened));
  handle_.reset(opened);
}

const char* TestSession::request(const char* operation, const std::string& cluster,
                                 const std::string& arguments) const {
  const char* reply = nullptr;
  check(CLUS_NEWER_FUNCTION(ClusapiTestRequest)(handle_.get(), cluster.c_str(), operation, arguments.c_str(), &reply));
  return reply;
}

}  // namespace clus::client
