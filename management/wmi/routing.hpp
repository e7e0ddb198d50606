#pragma once
// What the three front ends share: which calls are ours, and how the others reach the system.
//
//                     root\MSCluster   root             root\cimv2            other namespaces
//   a real computer   ours             the system's,    the system's          the system's
//   the own node      ours             with MSCluster   see own_node.hpp      the host's
//   any other         ours             ours             ours                  do not exist
//
// The library decides which names are simulated, and the system never gets one. Any thread may call these functions.
#include <windows.h>

#include "cim/engine.hpp"
#include "cim/provider/calls.hpp"

namespace clus::wmi {

using cim::narrow;
using cim::wide;

// Returns whether it is root\MSCluster or lies below it. Such a namespace never goes to the system.
bool is_cluster_namespace(const std::string& name_space);

enum class Computer { Real, OwnNode, OtherSimulated };

// Throws a Failure if the library cannot tell.
Computer computer_named(const std::string& host);

// Returns whether a connection needs our scripting objects: it is wholly ours, or a root that has MSCluster.
bool is_served(const std::string& host, const std::string& name_space);

// Throws for a namespace that we do not have.
cim::Target simulated_target(const std::string& host, const std::string& name_space);

// Returns whether a text has these words, in any case.
bool mentions(const wchar_t* text, const wchar_t* words = L"MSCluster") noexcept;

// A program that runs as a node calls this computer by the node's name, which the system does not know.
bool is_own_node(const std::string& host);

// Throws if a request for the own node would change the host (preload/host_access.hpp). An empty method stands for
// writing or deleting an object.
void protect_host(const std::string& host, const std::string& method = {});

// Some clients fail if a call that has succeeded changes the thread's last error.
class KeptLastError {
 public:
  KeptLastError() = default;
  KeptLastError(const KeptLastError&) = delete;
  ~KeptLastError() { SetLastError(error_); }

 private:
  const DWORD error_ = GetLastError();
};

// Returns an export of a DLL in the system folder, past the redirection; null if there is none.
void* system_export(const wchar_t* file, const char* name);

// Returns the exception that is being handled. Through `clusctl run`, it warns of a call that is not supported.
cim::Failure current_failure();

}  // namespace clus::wmi
