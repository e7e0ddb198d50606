// An agent that connects anew for each question. polling_test.py sends it lines of the form "KIND COUNT".
// It polls that often, and answers with the number of wrong results and the bytes in its heaps.
#include <windows.h>
// after <windows.h>
#include <wbemcli.h>

#include <cstdio>
#include <cstring>
#include <utility>

#include "../../management/wmi/mi/abi.hpp"
#include "heap.hpp"

namespace {

namespace mi = clus::wmi::mi;

constexpr wchar_t kQuery[] = L"SELECT State FROM MSCluster_Node WHERE Name = 'N1'";
constexpr DWORD kMark = 4711;

template <class Function>
Function exported(const wchar_t* library, const char* name) {
  return reinterpret_cast<Function>(reinterpret_cast<void*>(GetProcAddress(GetModuleHandleW(library), name)));
}

bool by_api() {
  void* const cluster = exported<void*(WINAPI*)(LPCWSTR)>(L"clusapi", "OpenCluster")(nullptr);
  return exported<BOOL(WINAPI*)(void*)>(L"clusapi", "CloseCluster")(cluster);
}

bool by_service_manager() {
  const SC_HANDLE manager = OpenSCManagerW(nullptr, nullptr, SC_MANAGER_ALL_ACCESS);
  const SC_HANDLE service = OpenServiceW(manager, L"ClusSvc", SERVICE_QUERY_STATUS);
  SERVICE_STATUS status{};
  return QueryServiceStatus(service, &status) && CloseServiceHandle(service) && CloseServiceHandle(manager) &&
         status.dwCurrentState == SERVICE_RUNNING;
}

bool by_registry() {
  wchar_t name[16] = L"";
  DWORD cb = sizeof name;
  RegGetValueW(HKEY_LOCAL_MACHINE, L"Cluster", L"ClusterName", RRF_RT_REG_SZ, nullptr, name, &cb);
  return lstrcmpW(name, L"C1") == 0;
}

bool by_com() {
  static const BSTR path = SysAllocString(L"root\\MSCluster"), language = SysAllocString(L"WQL"),
                    query = SysAllocString(kQuery);
  IWbemLocator* locator = nullptr;
  IWbemServices* services = nullptr;
  IEnumWbemClassObject* list = nullptr;
  IWbemClassObject* node = nullptr;
  ULONG count = 0;
  VARIANT state{};
  CoCreateInstance(__uuidof(WbemLocator), nullptr, CLSCTX_INPROC_SERVER, IID_PPV_ARGS(&locator));
  SetLastError(kMark);  // that function is the system's
  return locator->ConnectServer(path, {}, {}, {}, 0, {}, {}, &services) == S_OK &&
         services->ExecQuery(language, query, 0, {}, &list) == S_OK && list->Next(-1, 1, &node, &count) == S_OK &&
         node->Get(L"State", 0, &state, {}, {}) == S_OK && state.vt == VT_I4 && state.lVal == 0 &&
         list->Release() == 0 && node->Release() == 0 && services->Release() == 0 && locator->Release() == 0;
}

bool by_mi() {
  mi::Application application{};
  mi::Session session{};
  mi::Operation operation{};
  const mi::Instance* node = nullptr;
  exported<mi::Initialize>(L"mi", "MI_Application_InitializeV1")(0, nullptr, nullptr, &application);
  application.ft->new_session(&application, {}, {}, {}, {}, {}, &session);
  session.ft->query_instances(&session, 0, {}, L"root/MSCluster", L"WQL", kQuery, nullptr, &operation);
  operation.ft->get_instance(&operation, &node, {}, {}, {}, {});
  return node && operation.ft->close(&operation) == mi::kOk && session.ft->close(&session, {}, {}) == mi::kOk &&
         application.ft->close(&application) == mi::kOk;
}

bool change_folder() { return SetEnvironmentVariableW(L"CLUSAPI_STATE_DIR", L"own"); }
bool delete_database() { return DeleteFileW(L"own\\cluster.db"); }

constexpr std::pair<const char*, bool (*)()> kKinds[] = {
    {"api", by_api}, {"service", by_service_manager},  {"registry", by_registry},           {"com", by_com},
    {"mi", by_mi},   {"change-folder", change_folder}, {"delete-database", delete_database}};

}  // namespace

int main() {
  CoInitializeEx(nullptr, COINIT_MULTITHREADED);
  char kind[32];
  for (int count = 0; std::scanf("%31s %d", kind, &count) == 2; std::fflush(stdout)) {
    int wrong = count;
    for (const auto& [name, poll] : kKinds) {
      for (int i = 0; i < count && std::strcmp(name, kind) == 0; ++i) {
        SetLastError(kMark);
        wrong -= poll() && GetLastError() == kMark ? 1 : 0;
      }
    }
    std::printf("%d %zu\n", wrong, clus::test::used_heap_bytes());
  }
}
