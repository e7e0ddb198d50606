// Linux stubs of the functions for Windows services. All return ERROR_CALL_NOT_IMPLEMENTED.
#include "resapi.h"

namespace {

DWORD refuse_service(LPSC_HANDLE service = nullptr) {
  if (service) *service = nullptr;
  return ERROR_CALL_NOT_IMPLEMENTED;
}

}  // namespace

DWORD WINAPI ResUtilStartResourceService(LPCWSTR, LPSC_HANDLE phServiceHandle) {
  return refuse_service(phServiceHandle);
}

DWORD WINAPI ResUtilSetResourceServiceStartParameters(LPCWSTR, SC_HANDLE, LPSC_HANDLE phService, PLOG_EVENT_ROUTINE,
                                                      RESOURCE_HANDLE) {
  return refuse_service(phService);
}

DWORD WINAPI ResUtilSetResourceServiceStartParametersEx(LPCWSTR, SC_HANDLE, LPSC_HANDLE phService, DWORD,
                                                        PLOG_EVENT_ROUTINE, RESOURCE_HANDLE) {
  return refuse_service(phService);
}

DWORD WINAPI ResUtilTerminateServiceProcessFromResDll(DWORD, BOOL, PDWORD pdwResourceState, PLOG_EVENT_ROUTINE,
                                                      RESOURCE_HANDLE) {
  if (pdwResourceState) *pdwResourceState = ClusterResourceFailed;
  return refuse_service();
}

DWORD WINAPI ResUtilVerifyService(SC_HANDLE) { return refuse_service(); }

DWORD WINAPI ResUtilVerifyResourceService(LPCWSTR) { return refuse_service(); }

DWORD WINAPI ResUtilStopService(SC_HANDLE) { return refuse_service(); }

DWORD WINAPI ResUtilStopResourceService(LPCWSTR) { return refuse_service(); }

DWORD WINAPI ResUtilSetResourceServiceEnvironment(LPCWSTR, HRESOURCE, PLOG_EVENT_ROUTINE, RESOURCE_HANDLE) {
  return refuse_service();
}

DWORD WINAPI ResUtilRemoveResourceServiceEnvironment(LPCWSTR, PLOG_EVENT_ROUTINE, RESOURCE_HANDLE) {
  return refuse_service();
}
