// Initializes COM through combase.dll, as programs do that link with OneCore.lib. The exit code is the step that failed.
#include <clusapi.h>
#include <stdlib.h>

int main(int argc, char** argv) {
  (void)argv;
  if (argc == 1)  // Wine would prefer its own DLL to fake_combase.c.
    return system(
        "reg add HKCU\\Software\\Wine\\AppDefaults\\combase_caller.exe\\DllOverrides /v *combase /d native /f"
        " && combase_caller.exe again");

  PCWSTR node = L"N1";
  CREATE_CLUSTER_CONFIG config = {
      .dwVersion = CLUSAPI_VERSION, .lpszClusterName = L"C1", .cNodes = 1, .ppszNodeNames = &node};
  HRESULT(WINAPI * initialize)(void*, DWORD) = (void*)GetProcAddress(LoadLibraryW(L".\\combase.dll"), "CoInitializeEx");
  if (CreateCluster(&config, NULL, NULL)) return 1;
  if (FAILED(initialize(NULL, 0))) return 2;
  if (GetModuleHandleW(L"ole32.dll")) return 3;
  return CreateCluster(&config, NULL, NULL) ? 0 : 4;
}
