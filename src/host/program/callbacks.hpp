#pragma once
// What the DLL calls: the callbacks of the contract and, through an observer, the cluster API. They take no context, so
// a process has one server.
#include <resapi.h>

#include "host/program/server.hpp"

namespace clus::host::callbacks {

void lead_to(Server& server);

PCLRES_CALLBACK_FUNCTION_TABLE table();
DWORD WINAPI set_resource_status(RESOURCE_HANDLE handle, PRESOURCE_STATUS status);
void WINAPI lose_quorum(RESOURCE_HANDLE handle);

// While it exists, its thread is in an entry point. It takes the time of the call, and leaves the last error alone.
class Within {
 public:
  explicit Within(const Call& call);
  ~Within();
  Within(const Within&) = delete;
  Within& operator=(const Within&) = delete;

 private:
  const Millis began_;
};

// A control that may end by EndControlCall, with the number of its call as the context.
class OpenControl {
 public:
  explicit OpenControl(const Call& call);
  ~OpenControl();
  OpenControl(const OpenControl&) = delete;
  OpenControl& operator=(const OpenControl&) = delete;

  DWORD await();  // lets other calls go on, and returns the status

 private:
  const std::uint64_t number_;
};

void warn(Handle handle, Rule rule, const std::string& deed);

}  // namespace clus::host::callbacks
