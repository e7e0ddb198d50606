#pragma once
// Implements IWbemServices, a connection to one namespace. It holds no cluster handle, and any thread may call it.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

// Connects to a fully simulated namespace. Throws a Failure if the computer is unreachable or lacks the namespace.
ComPtr<IWbemServices> connect_simulated(const std::string& host, const std::string& name_space);

// Wraps `system`, a connection to the system's WMI, to add simulated objects and to block changes of the real computer
// (see routing.hpp). Returns `system` itself if the namespace needs neither.
ComPtr<IWbemServices> extend_system(const std::string& host, const std::string& name_space,
                                    ComPtr<IWbemServices> system);

}  // namespace clus::wmi
