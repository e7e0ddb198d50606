// Throws from each kind of callback. The argument names one case; without it, all run.
// Compiled by MinGW, it raises the structured exception that a throw of Visual C++ would raise.
#include <clusapi.h>
#include <clusapi/observer.h>
#include <clusapi/testing.h>
#include <resapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHECK(condition) ((condition) ? (void)0 : (printf("line %d: %s\n", __LINE__, #condition), exit(1)))

namespace {

int live_objects = 0, throws = 0, calls_before_throw = 0;

struct Counted {
  Counted() { ++live_objects; }
  Counted(const Counted&) { ++live_objects; }
  ~Counted() { --live_objects; }
};

void throw_when_due() {
  if (calls_before_throw-- > 0) return;
  ++throws;
#if defined(_MSC_VER)
  const Counted local;
  throw Counted();
#else
  RaiseException(0xE06D7363, EXCEPTION_NONCONTINUABLE, 0, nullptr);
#endif
}

template <class Result, class... Parameters>
Result WINAPI thrower(Parameters...) {
  throw_when_due();
  return Result();
}

template <class... Parameters>
DWORD cdecl_thrower(Parameters...) {
  return thrower<DWORD>();
}

HCLUSTER create(PCLUSTER_SETUP_PROGRESS_CALLBACK callback = nullptr,
                decltype(&CreateCluster) function = CreateCluster) {
  PCWSTR nodes[] = {L"N1", L"N2"};
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = L"C1";
  config.cNodes = 2;
  config.ppszNodeNames = nodes;
  return function(&config, callback, nullptr);
}

void destroy(HCLUSTER cluster) {
  CHECK(DestroyCluster(cluster, nullptr, nullptr, FALSE) == ERROR_SUCCESS);
  CloseCluster(cluster);
}

// Throws ever later, until the call succeeds. Anything that a failed call left behind would give the next one another error.
template <class Call>
auto repeat_until_success(const Call& call) {
  for (int calls = 0;; calls += 3) {
    calls_before_throw = calls;
    if (const auto result = call()) {
      CHECK(calls > 0);
      return result;
    }
    CHECK(GetLastError() == ERROR_INTERNAL_ERROR && calls_before_throw < 0);
  }
}

void create_cluster() {
  destroy(repeat_until_success([] { return create(thrower); }));
  destroy(repeat_until_success([] { return create(thrower, CreateClusterCNOless); }));
}

void add_node() {
  const HCLUSTER cluster = create();
  CloseClusterNode(repeat_until_success([&] { return AddClusterNode(cluster, L"N3", thrower, nullptr); }));
  destroy(cluster);
}

void destroy_cluster() {
  const HCLUSTER cluster = create();
  calls_before_throw = 5;
  CHECK(DestroyCluster(cluster, thrower, nullptr, FALSE) == ERROR_INTERNAL_ERROR);
  CloseCluster(cluster);
  destroy(create());
}

void name_account() {
  const HCLUSTER cluster = create();
  CREATE_CLUSTER_NAME_ACCOUNT account{};
  account.dwVersion = CLUSAPI_VERSION;
  account.lpszClusterName = L"C1";
  account.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  CHECK(CreateClusterNameAccount(cluster, &account, thrower, nullptr) == ERROR_INTERNAL_ERROR);
  CHECK(CreateClusterNameAccount(cluster, &account, nullptr, nullptr) == ERROR_SUCCESS);
  destroy(cluster);
}

void upgrade() {
  const HCLUSTER cluster = create();
  CHECK(ClusterUpgradeFunctionalLevel(cluster, TRUE, thrower, nullptr) == ERROR_INTERNAL_ERROR);
  destroy(cluster);
}

void reason_handler() {
  const HCLUSTER cluster = create();
  const HGROUP group = CreateClusterGroup(cluster, L"G");
  CLUSAPI_REASON_HANDLER handler{nullptr, thrower};
  ClusapiSetReasonHandler(&handler);
  CHECK(DeleteClusterGroupEx(group, nullptr) == ERROR_SUCCESS);
  ClusapiSetReasonHandler(nullptr);
  CloseClusterGroup(group);
  destroy(cluster);
}

void observer() {
  ClusapiObserveCalls(thrower);
  destroy(create());
  ClusapiObserveCalls(nullptr);
}

void enumerations() {
  const HCLUSTER cluster = create();
  const HGROUP group = CreateClusterGroup(cluster, L"G");
  CloseClusterResource(CreateClusterResource(group, L"R", L"Generic Service", 0));
  CHECK(ResUtilEnumResourcesEx(cluster, nullptr, nullptr, cdecl_thrower, nullptr) == ERROR_INTERNAL_ERROR);
  CHECK(ResUtilEnumGroups(cluster, nullptr, cdecl_thrower, nullptr) == ERROR_INTERNAL_ERROR);
  CHECK(ResUtilNodeEnum(cluster, cdecl_thrower, nullptr) == ERROR_INTERNAL_ERROR);
  CHECK(DestroyClusterGroup(group) == ERROR_SUCCESS);
  CloseClusterGroup(group);
  destroy(cluster);
}

// The library is hosted as if it were a resource DLL. So the resource fails, and a thread of the library tells of it.
void test_notice() {
  char file[MAX_PATH], types[2 * MAX_PATH];
  CHECK(GetModuleFileNameA(GetModuleHandleA("clusapi.dll"), file, MAX_PATH) != 0);
  for (char& each : file) each = each == '\\' ? '/' : each;
  snprintf(types, sizeof types, R"({"types":[{"type":"Broken","file":"%s"}]})", file);
  const HCLUSTER cluster = create();
  HCLUSTEST session = nullptr;
  CHECK(ClusapiTestOpen(CLUSAPI_TEST_VERSION, thrower, nullptr, &session) == ERROR_SUCCESS);
  CHECK(ClusapiTestRequest(session, nullptr, "dll host", types, nullptr) == ERROR_SUCCESS);
  CHECK(ClusapiTestRequest(session, nullptr, "dll register", nullptr, nullptr) == ERROR_SUCCESS);
  const HGROUP group = CreateClusterGroup(cluster, L"G");
  const HRESOURCE resource = CreateClusterResource(group, L"R", L"Broken", 0);
  CHECK(OnlineClusterResource(resource) == ERROR_IO_PENDING);
  while (GetClusterResourceState(resource, nullptr, nullptr, nullptr, nullptr) != ClusterResourceFailed) Sleep(10);
  CHECK(ClusapiTestClose(session) == ERROR_SUCCESS);
  CHECK(DestroyClusterGroup(group) == ERROR_SUCCESS);
  CloseClusterResource(resource);
  CloseClusterGroup(group);
  destroy(cluster);
}

#if defined(_MSC_VER)
template <class... Parameters>
BOOL WINAPI rethrower(Parameters...) {
  const Counted local;
  throw;
}

void rethrow() {
  try {
    throw_when_due();
  } catch (const Counted&) {
    CHECK(!create(rethrower) && GetLastError() == ERROR_INTERNAL_ERROR);
    CHECK(live_objects == 1);
  }
  destroy(create());
}
#endif

template <class... Parameters>
BOOL WINAPI crasher(Parameters...) {
  static volatile BOOL* volatile nowhere = nullptr;
  return *nowhere;
}

LONG WINAPI exit_with_42(EXCEPTION_POINTERS*) { return TerminateProcess(GetCurrentProcess(), 42); }

constexpr struct {
  const char* name;
  void (*run)();
} kCases[] = {
    {"create_cluster", create_cluster},
    {"add_node", add_node},
    {"destroy_cluster", destroy_cluster},
    {"name_account", name_account},
    {"upgrade", upgrade},
    {"reason_handler", reason_handler},
    {"observer", observer},
    {"enumerations", enumerations},
    {"test_notice", test_notice},
#if defined(_MSC_VER)
    {"rethrow", rethrow},
#endif
};

}  // namespace

int main(int argc, char** argv) {
  SetUnhandledExceptionFilter(exit_with_42);
  if (argc > 1 && strcmp(argv[1], "crash") == 0) create(crasher);
  for (const auto& each : kCases) {
    if (argc > 1 && strcmp(argv[1], each.name) != 0) continue;
    throws = calls_before_throw = 0;
    each.run();
    CHECK(throws > 0);
    CHECK(live_objects == 0);
  }
  CHECK(throws > 0);
  return 0;
}
