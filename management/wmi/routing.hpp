#pragma once
// Decides, for the COM, scripting and MI front ends, whether a WMI request is simulated or goes to the system's WMI.
//
//   computer            root\MSCluster   root                     root\cimv2         other namespaces
//   real                simulated        system, plus MSCluster   system             system
//   the program's node  simulated        system, plus MSCluster   see own_node.hpp   system
//   other simulated     simulated        simulated                simulated          do not exist
//
// clusapi decides which host names are simulated. The system's WMI never connects to such a name. Any thread may call
// these functions.
#include <windows.h>

#include "cim/engine.hpp"
#include "cim/provider/calls.hpp"

namespace clus::wmi {

using cim::narrow;
using cim::wide;

// Returns whether `name_space` is root\MSCluster or lies below it. Such namespaces never go to the system's WMI.
bool is_cluster_namespace(const std::string& name_space);

// What a host name in a WMI request refers to. OwnNode is the simulated node that this program runs as.
enum class Computer { Real, OwnNode, OtherSimulated };

// Classifies a host name as real or simulated. Throws a Failure if clusapi cannot be asked.
Computer computer_named(const std::string& host);

// Returns whether this library, rather than the system's WMI, must handle a connection. That holds for root\MSCluster,
// for any namespace of another simulated computer, and for `root` of a computer that has root\MSCluster.
bool is_served(const std::string& host, const std::string& name_space);

// Returns the request target for a simulated namespace; an empty name means root\cimv2. Throws for other namespaces.
cim::Target simulated_target(const std::string& host, const std::string& name_space);

// Returns whether `text` contains `words`, ignoring case.
bool mentions(const wchar_t* text, const wchar_t* words = L"MSCluster") noexcept;

// Returns whether `host` names the simulated node that this program runs as (CLUSAPI_COMPUTER_NAME). The system's WMI
// does not know that name.
bool is_own_node(const std::string& host);

// Guards the real computer against a WMI call that the program aims at its simulated node: throws if the call would
// make a change that preload/host_access.hpp forbids. An empty `method` means writing or deleting an object.
void protect_host(const std::string& host, const std::string& method = {});

// Throws if `host` is a real remote computer that a test may not contact. Call this before forwarding to the system's WMI.
void protect_real_computer(const std::string& host);

// Restores the thread's last error at the end of a scope. Some clients fail if a successful WMI call changes that
// value.
class KeptLastError {
 public:
  KeptLastError() = default;
  KeptLastError(const KeptLastError&) = delete;
  ~KeptLastError() { SetLastError(error_); }

 private:
  const DWORD error_ = GetLastError();
};

// Returns an export of a DLL in the system folder, bypassing the preload library's redirection. Null if there is none.
void* system_export(const wchar_t* file, const char* name);

// Converts the exception being handled to a Failure; call this in a catch block. Rethrows anything that is not a
// std::exception. For an unsupported WMI call, also sends a warning to `clusctl run`.
cim::Failure current_failure();

}  // namespace clus::wmi
