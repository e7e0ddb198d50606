// One test for each statement of Microsoft Learn's page "CreateCluster function", in the page's order and in strict
// mode. The program is not linked with the library: it finds every function by GetProcAddress, or on Linux by dlsym.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>

#include "../../files.hpp"
#include "clusapi.h"
#include "clusapi/testing.h"

#if defined(_WIN32)
#include <objbase.h>
#else
#include <dlfcn.h>
#endif

#define API(name) reinterpret_cast<decltype(&(name))>(find_export(#name))

namespace clus::test {
namespace {

using Names = std::vector<std::string>;
using Wide = std::basic_string<WCHAR>;

#if defined(_WIN32)
void* find_export(const char* name) {
  static const HMODULE library = LoadLibraryW(L"clusapi.dll");
  return reinterpret_cast<void*>(GetProcAddress(library, name));
}
DWORD last_error() { return GetLastError(); }
void set_variable(const char* name, const std::string& value) { _putenv_s(name, value.c_str()); }
#else
void* find_export(const char* name) {
  static void* const library = dlopen(CLUSAPI_LIBRARY, RTLD_NOW);
  if (!library) throw std::runtime_error("cannot load " CLUSAPI_LIBRARY);
  return dlsym(library, name);
}
DWORD last_error() { return API(GetLastError)(); }
void set_variable(const char* name, const std::string& value) { setenv(name, value.c_str(), 1); }
#endif

Wide wide(const std::string& ascii) { return {ascii.begin(), ascii.end()}; }

std::string narrow(const Wide& ascii) {
  std::string text;
  for (const WCHAR each : ascii) text += static_cast<char>(each);
  return text;
}

struct Report {
  PVOID argument;
  CLUSTER_SETUP_PHASE phase;
  CLUSTER_SETUP_PHASE_TYPE type;
  DWORD percent;
  std::string object;
  DWORD status;
};
std::vector<Report> reports;

BOOL WINAPI record(PVOID argument, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                   CLUSTER_SETUP_PHASE_SEVERITY, DWORD percent, PCWSTR object, DWORD status) {
  reports.push_back({argument, phase, type, percent, narrow(object), status});
  return TRUE;
}

// Returns "PHASE OBJECT STATUS" for each phase that has ended with an error.
Names failed_phases() {
  Names failed;
  for (const Report& each : reports)
    if (each.type == ClusterSetupPhaseEnd && each.status != ERROR_SUCCESS)
      failed.push_back(std::to_string(each.phase) + ' ' + each.object + ' ' + std::to_string(each.status));
  return failed;
}

class CreateClusterPage : public ::testing::Test {
 protected:
  void SetUp() override {
    reports.clear();
    set_variable("CLUSAPI_STATE_DIR", utf8(folder_ / "state"));
    set_variable("CLUSAPI_STRICT", "1");
    set_variable("CLUSAPI_CONFIG",
                 folder_.write("config.json", R"({"timeouts": {"retries": 0, "rejoin_ms": 600000}})"));
    ASSERT_EQ(API(ClusapiTestOpen)(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session_), DWORD{ERROR_SUCCESS});
    config_.dwVersion = CLUSAPI_VERSION;
    config_.lpszClusterName = CLUSAPI_TEXT("C1");
    config_.cNodes = 3;
    config_.ppszNodeNames = nodes_;
    config_.cIpEntries = 1;
    config_.pIpEntries = addresses_;
    config_.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  }

  void TearDown() override {
    if (cluster_) API(CloseCluster)(cluster_);
    API(ClusapiTestClose)(session_);
  }

  // These return the last error if there is no handle.
  DWORD call(PCLUSTER_SETUP_PROGRESS_CALLBACK callback = record, PVOID argument = nullptr) {
    cluster_ = reinterpret_cast<PCLUSAPI_CREATE_CLUSTER>(find_export("CreateCluster"))(&config_, callback, argument);
    return cluster_ ? ERROR_SUCCESS : last_error();
  }

  DWORD create(PCLUSTER_SETUP_PROGRESS_CALLBACK callback = record, PVOID argument = nullptr) {
#if defined(_WIN32)
    EXPECT_EQ(CoInitializeEx(nullptr, COINIT_MULTITHREADED | COINIT_DISABLE_OLE1DDE), S_OK);
#endif
    const DWORD error = call(callback, argument);
#if defined(_WIN32)
    CoUninitialize();
#endif
    return error;
  }

  std::string request(const char* operation, const std::string& arguments = {}) {
    const char* reply = nullptr;
    EXPECT_EQ(API(ClusapiTestRequest)(session_, "C1", operation, arguments.c_str(), &reply), 0U) << operation;
    return reply ? reply : "";
  }

  void inject(const std::string& members) {
    request("fault add", R"({"kind": "call", "name": "create", )" + members + '}');
  }

  Names list(DWORD type) {
    Names names;
    HCLUSENUM all = API(ClusterOpenEnum)(cluster_, type);
    EXPECT_NE(all, nullptr);
    WCHAR name[100];
    for (DWORD i = 0, cch = 100; API(ClusterEnum)(all, i, &type, name, &cch) == ERROR_SUCCESS; ++i, cch = 100)
      names.push_back(narrow(name));
    API(ClusterCloseEnum)(all);
    return names;
  }

  CLUSTER_NODE_STATE node_state(const std::string& name) {
    HNODE node = API(OpenClusterNode)(cluster_, wide(name).c_str());
    const CLUSTER_NODE_STATE state = API(GetClusterNodeState)(node);
    API(CloseClusterNode)(node);
    return state;
  }

  // Returns the type of a resource that is online, and else "not online".
  std::string online_type(const std::string& name) {
    HRESOURCE resource = API(OpenClusterResource)(cluster_, wide(name).c_str());
    const CLUSTER_RESOURCE_STATE state = API(GetClusterResourceState)(resource, nullptr, nullptr, nullptr, nullptr);
    WCHAR type[100] = {};
    DWORD cb = 0;
    const auto control = API(ClusterResourceControl);
    control(resource, nullptr, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE, nullptr, 0, type, sizeof type, &cb);
    API(CloseClusterResource)(resource);
    return state == ClusterResourceOnline ? narrow(type) : "not online";
  }

  void expect_nothing_left() {
    EXPECT_EQ(request("cluster list"), "[]");
    for (PCWSTR node : nodes_) {
      DWORD state = 0;
      EXPECT_EQ(API(GetNodeClusterState)(node, &state), 0U);
      EXPECT_EQ(state, DWORD{ClusterStateNotConfigured});
    }
  }

  Folder folder_;
  PCWSTR nodes_[3] = {CLUSAPI_TEXT("N1"), CLUSAPI_TEXT("N2"), CLUSAPI_TEXT("N3")};
  CLUSTER_IP_ENTRY addresses_[2] = {{CLUSAPI_TEXT("10.0.0.10"), 24}, {CLUSAPI_TEXT("10.1.0.10"), 24}};
  CREATE_CLUSTER_CONFIG config_{};
  HCLUSTEST session_ = nullptr;
  HCLUSTER cluster_ = nullptr;
};

// ---- description ----------------------------------------------------------------------------------------------------

TEST_F(CreateClusterPage, the_cluster_is_created_and_started) {
  ASSERT_EQ(create(), 0U);
  DWORD state = 0;
  EXPECT_EQ(API(GetNodeClusterState)(nodes_[0], &state), 0U);
  EXPECT_EQ(state, DWORD{ClusterStateRunning});
  EXPECT_EQ(failed_phases(), Names());
}

TEST_F(CreateClusterPage, it_consists_of_the_specified_nodes) {
  config_.cNodes = 2;
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(list(CLUSTER_ENUM_NODE), (Names{"N1", "N2"}));
}

TEST_F(CreateClusterPage, it_has_the_specified_name_and_address_resources) {
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(online_type("Cluster IP Address"), "IP Address");
  EXPECT_EQ(online_type("Cluster Name"), "Network Name");
}

// The structure has no member for a quorum resource, so a new cluster uses node majority.
TEST_F(CreateClusterPage, it_has_no_name_address_or_quorum_resource_that_was_not_specified) {
  config_.cIpEntries = 0;
  config_.managementPointType = CLUSTER_MGMT_POINT_TYPE_NONE;
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(list(CLUSTER_ENUM_RESOURCE), Names());
  WCHAR name[100], device[100];
  DWORD cch_name = 100, cch_device = 100, log_size = 0;
  EXPECT_EQ(API(GetClusterQuorumResource)(cluster_, name, &cch_name, device, &cch_device, &log_size), 0U);
  EXPECT_EQ(cch_name, 0U);
}

// ---- parameters -----------------------------------------------------------------------------------------------------

TEST_F(CreateClusterPage, the_configuration_is_required) {
  EXPECT_EQ(API(CreateCluster)(nullptr, nullptr, nullptr), nullptr);
  EXPECT_EQ(last_error(), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(CreateClusterPage, the_callback_and_its_argument_are_optional) { EXPECT_EQ(create(nullptr, nullptr), 0U); }

TEST_F(CreateClusterPage, the_callback_gets_the_progress) {
  ASSERT_EQ(create(), 0U);
  ASSERT_FALSE(reports.empty());
  EXPECT_TRUE(std::ranges::is_sorted(reports, {}, &Report::percent));
  EXPECT_LT(reports.front().percent, 10U);
  EXPECT_EQ(reports.back().percent, 100U);
}

// The second report is due two seconds before the phase ends.
TEST_F(CreateClusterPage, the_callback_is_called_periodically_during_a_long_phase) {
  inject(R"("phase": "FormingCluster", "delayMs": 4000)");
  ASSERT_EQ(create(), 0U);
  const auto continues = [](const Report& each) {
    return each.phase == ClusterSetupPhaseFormingCluster && each.type == ClusterSetupPhaseContinue && each.status == 0;
  };
  EXPECT_GE(std::ranges::count_if(reports, continues), 2);
}

TEST_F(CreateClusterPage, the_callback_gets_its_argument) {
  ASSERT_EQ(create(record, this), 0U);
  ASSERT_FALSE(reports.empty());
  for (const Report& each : reports) EXPECT_EQ(each.argument, this);
}

// ---- return value ---------------------------------------------------------------------------------------------------

TEST_F(CreateClusterPage, the_handle_is_that_of_the_new_cluster) {
  ASSERT_EQ(create(), 0U);
  WCHAR name[100];
  DWORD cch = 100;
  ASSERT_EQ(API(GetClusterInformation)(cluster_, name, &cch, nullptr), 0U);
  EXPECT_EQ(narrow(name), "C1");
}

TEST_F(CreateClusterPage, a_handle_has_all_nodes_whichever_phase_of_one_fails) {
  for (const int phase : {102, 103, 104, 105, 300, 301, 302}) {
    inject(R"("nodes": ["N3"], "times": 1, "phase": )" + std::to_string(phase));
    ASSERT_EQ(create(), 0U) << phase;
    EXPECT_EQ(failed_phases().back(), std::to_string(phase) + " N3 31");
    EXPECT_EQ(list(CLUSTER_ENUM_NODE), (Names{"N1", "N2", "N3"})) << phase;
    ASSERT_EQ(API(DestroyCluster)(cluster_, nullptr, nullptr, TRUE), 0U);
    API(CloseCluster)(std::exchange(cluster_, nullptr));
  }
}

TEST_F(CreateClusterPage, there_is_no_handle_if_one_node_cannot_be_added) {
  inject(R"("phase": "ValidateNodeState", "nodes": ["N3"], "error": "ERROR_ACCESS_DENIED")");
  EXPECT_EQ(create(), DWORD{ERROR_ACCESS_DENIED});
  expect_nothing_left();
}

TEST_F(CreateClusterPage, a_handle_may_lack_an_address_and_the_callback_tells) {
  config_.cIpEntries = 2;
  inject(R"("phase": "CreateIPAddressResources", "at": "create", "error": 5, "times": 1)");
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(list(CLUSTER_ENUM_RESOURCE), (Names{"Cluster IP Address 10.1.0.10", "Cluster Name"}));
  EXPECT_EQ(online_type("Cluster Name"), "Network Name");
  EXPECT_EQ(failed_phases(), (Names{"204 Cluster IP Address 5", "206 Cluster Group 5"}));
}

TEST_F(CreateClusterPage, a_handle_may_lack_the_name_and_the_callback_tells) {
  inject(R"("phase": "CreateNetworkName", "at": "create", "error": 5)");
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(list(CLUSTER_ENUM_RESOURCE), Names{"Cluster IP Address"});
  EXPECT_EQ(failed_phases(), (Names{"205 Cluster Name 5", "206 Cluster Group 5"}));
  EXPECT_EQ(API(OpenCluster)(config_.lpszClusterName), nullptr);
}

TEST_F(CreateClusterPage, a_handle_may_lack_both_and_the_callback_tells) {
  inject(R"("phase": "CreateIPAddressResources", "at": "create", "error": 5)");
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(list(CLUSTER_ENUM_RESOURCE), Names());
  EXPECT_EQ(failed_phases(), (Names{"204 Cluster IP Address 5", "205 Cluster Name 5", "206 Cluster Group 5"}));
  EXPECT_EQ(API(OpenCluster)(addresses_[0].lpszIpAddress), nullptr);
}

TEST_F(CreateClusterPage, without_a_majority_there_is_no_handle_and_the_last_error_says_why) {
  inject(R"("phase": "StartingClusSvc", "nodes": ["N2", "N3"], "error": 1066)");
  EXPECT_EQ(create(), 1066U);
  expect_nothing_left();
}

// ---- remarks --------------------------------------------------------------------------------------------------------

TEST_F(CreateClusterPage, its_pointer_type_fits_the_export) {
  using Documented = HCLUSTER(WINAPI*)(PCREATE_CLUSTER_CONFIG, PCLUSTER_SETUP_PROGRESS_CALLBACK, PVOID);
  static_assert(std::is_same_v<PCLUSAPI_CREATE_CLUSTER, Documented>);
  static_assert(std::is_same_v<decltype(&CreateCluster), Documented>);
  EXPECT_NE(find_export("CreateCluster"), nullptr);
}

TEST_F(CreateClusterPage, a_node_can_be_added_after_thirty_seconds) {
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(API(AddClusterNode)(cluster_, CLUSAPI_TEXT("N4"), nullptr, nullptr), nullptr);
  EXPECT_EQ(last_error(), DWORD{ERROR_CLUSTER_JOIN_IN_PROGRESS});
  request("clock advance", R"({"ms": 30000})");
  EXPECT_TRUE(API(CloseClusterNode)(API(AddClusterNode)(cluster_, CLUSAPI_TEXT("N4"), nullptr, nullptr)));
}

TEST_F(CreateClusterPage, it_returns_at_quorum_while_a_node_is_joining) {
  inject(R"("phase": "StartingClusSvc", "nodes": ["N3"], "delayMs": 600000, "times": 1)");
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(node_state("N1"), ClusterNodeUp);
  EXPECT_EQ(node_state("N2"), ClusterNodeUp);
  EXPECT_EQ(node_state("N3"), ClusterNodeJoining);
  request("clock advance", R"({"ms": 600000})");
  EXPECT_EQ(node_state("N3"), ClusterNodeUp);
}

TEST_F(CreateClusterPage, a_node_may_be_down_for_a_while) {
  inject(R"("phase": "ValidateNodeState", "nodes": ["N3"], "error": "ERROR_CLUSTER_NODE_UNREACHABLE", "times": 1)");
  ASSERT_EQ(create(), 0U);
  EXPECT_EQ(node_state("N3"), ClusterNodeDown);
  request("clock advance", R"({"ms": 600000})");
  EXPECT_EQ(node_state("N3"), ClusterNodeUp);
}

// Linux has no COM. No function tells whether a thread has passed COINIT_DISABLE_OLE1DDE.
#if defined(_WIN32)
TEST_F(CreateClusterPage, com_must_be_initialized) { EXPECT_EQ(call(), static_cast<DWORD>(CO_E_NOTINITIALIZED)); }

TEST_F(CreateClusterPage, the_apartment_must_be_multithreaded) {
  ASSERT_EQ(CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED | COINIT_DISABLE_OLE1DDE), S_OK);
  EXPECT_EQ(call(), static_cast<DWORD>(CO_E_NOTINITIALIZED));
  std::thread([this] { EXPECT_EQ(create(), 0U); }).join();
  CoUninitialize();
}
#endif

}  // namespace
}  // namespace clus::test
