#pragma once
// The functions that a resource DLL calls: the Resource API callbacks, and an observer of the DLL's cluster API calls.
// These functions have no context parameter, so a process can have only one Server.
#include <resapi.h>

#include "host/program/server.hpp"

namespace clus::host::callbacks {

void lead_to(Server& server);

PCLRES_CALLBACK_FUNCTION_TABLE table();
DWORD WINAPI set_resource_status(RESOURCE_HANDLE handle, PRESOURCE_STATUS status);

// Marks the current thread as inside a DLL entry point while this object lives, and measures the call's duration.
// Preserves the thread's last error.
class Within {
 public:
  explicit Within(const Call& call);
  ~Within();
  Within(const Within&) = delete;
  Within& operator=(const Within&) = delete;

 private:
  const Millis began_;
};

// Registers a control call that the DLL may complete asynchronously with EndControlCall. The call's number is the
// context that the DLL passes back.
class OpenControl {
 public:
  explicit OpenControl(const Call& call);
  ~OpenControl();
  OpenControl(const OpenControl&) = delete;
  OpenControl& operator=(const OpenControl&) = delete;

  // Waits until the DLL calls EndControlCall, and returns that status. Other calls into the DLL can start meanwhile.
  DWORD await();

 private:
  const std::uint64_t number_;
};

void warn(Handle handle, Rule rule, const std::string& deed);

}  // namespace clus::host::callbacks
