#pragma once
// IWbemServices: a connection to one namespace. It holds no handle of the cluster, and any thread may call it.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// Connects to a namespace that is wholly ours. Throws a Failure if the computer lacks it, or does not answer.
ComPtr<IWbemServices> connect_simulated(const std::string& host, const std::string& name_space);

// Adds to a connection of the system what routing.hpp lists for its computer and namespace.
ComPtr<IWbemServices> extend_system(const std::string& host, const std::string& name_space,
                                    ComPtr<IWbemServices> system);

}  // namespace clus::wmi
