// A resource DLL on the UCRT. Its first Online does what the variable FAULT says: it deletes the file "once" to find out.
#include <resapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

extern "C" __declspec(dllexport) int crash(const volatile int* nowhere) { return *nowhere; }

namespace {

int recurse(int depth) { return depth < 0 ? 0 : recurse(depth + 1) + 1; }
DWORD WINAPI throw_in_worker(PCLUS_WORKER, void*) { throw 1; }

DWORD WINAPI online(RESID, LPHANDLE) {
  if (!DeleteFileW(L"once")) return ERROR_SUCCESS;
  const char* const fault = getenv("FAULT");
  printf("stdout of the DLL;");
  fputs("stderr of the DLL\n", stderr);
  if (strcmp(fault, "crash") == 0) crash(nullptr);
  if (strcmp(fault, "recurse") == 0) recurse(0);
  if (strcmp(fault, "throw") == 0) throw 1;
  if (strcmp(fault, "worker") != 0) return ERROR_SUCCESS;
  static CLUS_WORKER worker;
  ClusWorkerCreate(&worker, throw_in_worker, nullptr);
  return ERROR_IO_PENDING;
}

CLRES_FUNCTION_TABLE table;

}  // namespace

CLUSAPI_RESOURCE_EXPORT DWORD WINAPI Startup(LPCWSTR, DWORD, DWORD, PSET_RESOURCE_STATUS_ROUTINE, PLOG_EVENT_ROUTINE,
                                             PCLRES_FUNCTION_TABLE* result) {
  table.TableSize = CLRES_V1_FUNCTION_SIZE;
  table.Version = CLRES_VERSION_V1_00;
  table.V1Functions.Open = [](LPCWSTR, HKEY, RESOURCE_HANDLE) -> RESID { return &table; };
  table.V1Functions.Close = table.V1Functions.Terminate = [](RESID) {};
  table.V1Functions.Online = online;
  table.V1Functions.Offline = [](RESID) -> DWORD { return ERROR_SUCCESS; };
  *result = &table;
  return ERROR_SUCCESS;
}
