#pragma once
// The simulated account and domain of the calling program. Each call reads the environment anew, so that a test can
// change them at any time.
#include <string>

namespace clus::config {

// Returns CLUSAPI_ACCOUNT: a user and the user's groups, separated by commas. If it is empty, access is not checked.
std::string caller_account();

// Returns the environment variable CLUSAPI_DOMAIN, which names the computer's DNS domain. Empty if it is not set.
std::string caller_domain();

// Returns the value of an environment variable, or an empty string if it is not set. The name must be ASCII.
std::string variable_called(const std::string& name);

}  // namespace clus::config
