#include "client/test_session.hpp"

namespace clus::client {

bool has_test_interface() { return CLUS_FIND_FUNCTION(ClusapiTestOpen) != nullptr; }

TestSession::TestSession(PCLUSAPI_TEST_NOTICE notice) : handle_(nullptr, CLUS_NEWER_FUNCTION(ClusapiTestClose)) {
  HCLUSTEST opened = nullptr;
  DWORD result = ERROR_NOT_SUPPORTED;
  // Try lower interface versions too, so that an older library rejects only the operations that it lacks.
  for (DWORD version = CLUSAPI_TEST_VERSION; version > 0 && result == ERROR_NOT_SUPPORTED; --version)
    result = CLUS_NEWER_FUNCTION(ClusapiTestOpen)(version, notice, nullptr, &opened);
  check(result);
  handle_.reset(opened);
}

const char* TestSession::request(const char* operation, const std::string& cluster,
                                 const std::string& arguments) const {
  const char* reply = nullptr;
  check(CLUS_NEWER_FUNCTION(ClusapiTestRequest)(handle_.get(), cluster.c_str(), operation, arguments.c_str(), &reply));
  return reply;
}

}  // namespace clus::client
