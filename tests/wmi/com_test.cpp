// A COM client. native_test.py starts it under `clusctl run`, with the nodes N1, N2 and N3.
#include <gtest/gtest.h>
#include <windows.h>
// after <windows.h>
#include <wbemcli.h>
#include <wbemdisp.h>
#include <wrl/client.h>

#include <fstream>
#include <thread>

#include "heap.hpp"

#pragma GCC diagnostic ignored "-Wnon-virtual-dtor"  // no COM interface has one

namespace {

using Microsoft::WRL::ComPtr;

BSTR text(const wchar_t* literal) { return SysAllocString(literal); }

class Com : public testing::Test {
 protected:
  void SetUp() override {
    CoInitializeEx(nullptr, COINIT_MULTITHREADED);
    ASSERT_EQ(connect(L"\\\\.\\root\\mscluster"), 0U);
  }

  void TearDown() override {
    first.Reset();
    services.Reset();
    CoUninitialize();
  }

  ULONG connect(const wchar_t* path, DWORD level = RPC_C_AUTHN_LEVEL_PKT_PRIVACY,
                DWORD impersonation = RPC_C_IMP_LEVEL_IMPERSONATE, const wchar_t* user = nullptr,
                const wchar_t* authority = nullptr) {
    ComPtr<IWbemLocator> locator;
    CoCreateInstance(__uuidof(WbemLocator), nullptr, CLSCTX_INPROC_SERVER, IID_PPV_ARGS(locator.GetAddressOf()));
    const HRESULT code = locator->ConnectServer(text(path), text(user), {}, {}, 0, text(authority), {}, &services);
    return FAILED(code) ? code
                        : CoSetProxyBlanket(services.Get(), RPC_C_AUTHN_WINNT, 0, {}, level, impersonation, {}, 0);
  }

  ULONG query(const wchar_t* wql) {
    ComPtr<IEnumWbemClassObject> list;
    EXPECT_EQ(services->ExecQuery(text(L"WQL"), text(wql), WBEM_FLAG_RETURN_IMMEDIATELY, nullptr, &list), S_OK);
    ULONG returned = 0;
    return list->Next(-1, 1, &first, &returned);
  }

  // Returns the results of two calls with flags that their reference pages do not list.
  std::vector<ULONG> pass_unlisted_flags() {
    ComPtr<IEnumWbemClassObject> list;
    return {ULONG(services->CreateInstanceEnum(text(L"MSCluster_Node"), WBEM_FLAG_ENSURE_LOCATABLE, {}, &list)),
            ULONG(services->GetObject(text(L"MSCluster_Node='N1'"), WBEM_FLAG_FORWARD_ONLY, {}, &first, {}))};
  }

  ComPtr<IWbemServices> services;
  ComPtr<IWbemClassObject> first;
};

TEST_F(Com, FailuresHaveTheCodesOfWmi) {
  EXPECT_EQ(query(L"SELECT * FROM Nothing"), WBEM_E_INVALID_CLASS);
  EXPECT_EQ(query((L"SELECT * FROM MSCluster_Node WHERE " + std::wstring(100'000, '(')).c_str()), WBEM_E_INVALID_QUERY);
  EXPECT_EQ(ULONG(services->GetObject(text(L"MSCluster_Node='N9'"), 0, {}, &first, {})), WBEM_E_NOT_FOUND);
  EXPECT_EQ(ULONG(services->GetObject(text(L"MSCluster_Node='"), 0, {}, &first, {})), WBEM_E_INVALID_OBJECT_PATH);
  EXPECT_EQ(ULONG(services->DeleteInstance(text(L"MSCluster_Node='N1'"), 0, {}, {})), WBEM_E_NOT_SUPPORTED);
  EXPECT_EQ(connect(L"root\\MSCluster\\below"), WBEM_E_INVALID_NAMESPACE);
  EXPECT_EQ(connect(L"\\\\NOWHERE\\root\\MSCluster"), 0x800706BA);
}

TEST_F(Com, UnlistedFlagsAreAccepted) { EXPECT_EQ(pass_unlisted_flags(), std::vector<ULONG>(2)); }

using Strict = Com;

TEST_F(Strict, UnlistedFlagsAreRefused) {
  EXPECT_EQ(pass_unlisted_flags(), std::vector<ULONG>(2, WBEM_E_INVALID_PARAMETER));
}

TEST_F(Com, NumbersHaveTheirVariantTypesAndUnselectedMembersAreMissing) {
  ASSERT_EQ(query(L"SELECT FailoverThreshold, CCFEpoch FROM MSCluster_ResourceGroup WHERE Name = 'Cluster Group'"), 0U);
  VARIANT value{};
  first->Get(L"FailoverThreshold", 0, &value, {}, {});
  EXPECT_EQ(std::pair(+value.vt, value.lVal), std::pair(+VT_I4, -1L));
  first->Get(L"CCFEpoch", 0, &value, {}, {});
  EXPECT_EQ(value.vt, VT_BSTR);
  EXPECT_EQ(ULONG(first->Get(L"State", 0, &value, {}, {})), WBEM_E_NOT_FOUND);
}

TEST_F(Com, QueriesLeaveNoMemory) {
  const BSTR language = text(L"WQL"), wql = text(L"SELECT * FROM MSCluster_Node WHERE Name = 'N1'");
  constexpr int kQueries = 500;
  const auto bytes_after_queries = [&] {
    for (int i = 0; i < kQueries; ++i) {
      ComPtr<IEnumWbemClassObject> list;
      ULONG returned = 0;
      VARIANT state{};
      EXPECT_TRUE(services->ExecQuery(language, wql, 0, nullptr, &list) == S_OK &&
                  list->Next(-1, 1, &first, &returned) == S_OK && first->Get(L"State", 0, &state, {}, {}) == S_OK);
    }
    return clus::test::used_heap_bytes();
  };
  const std::size_t before = bytes_after_queries();
  EXPECT_LT(bytes_after_queries(), before + 8 * kQueries);
}

TEST_F(Com, OtherNamespacesAreThoseOfTheSystem) {
  ASSERT_EQ(connect(L"root\\cimv2"), 0U);
  EXPECT_EQ(query(L"SELECT Caption FROM Win32_OperatingSystem"), 0U);
}

TEST_F(Com, RootListsAndOpensTheNamespace) {
  ASSERT_EQ(connect(L"root"), 0U);
  EXPECT_EQ(query(L"SELECT * FROM __NAMESPACE WHERE Name = 'MSCluster'"), 0U);
  const auto root = services;
  ASSERT_EQ(root->OpenNamespace(text(L"mscluster"), 0, {}, &services, {}), S_OK);
  EXPECT_EQ(query(L"SELECT * FROM MSCluster_Node"), 0U);
}

TEST_F(Com, AConnectionWorksInAnotherApartment) {
  IStream* stream = nullptr;
  ASSERT_EQ(CoMarshalInterThreadInterfaceInStream(__uuidof(IWbemServices), services.Get(), &stream), S_OK);
  std::thread([&] {
    CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED);
    ASSERT_EQ(CoGetInterfaceAndReleaseStream(stream, IID_PPV_ARGS(services.ReleaseAndGetAddressOf())), S_OK);
    EXPECT_EQ(query(L"SELECT * FROM MSCluster_Node"), 0U);
    CoUninitialize();
  }).join();
}

TEST_F(Com, TheScriptingObjectsHaveTheirDualInterfaces) {
  ComPtr<ISWbemLocator> locator;
  ComPtr<ISWbemServices> scripting;
  ComPtr<ISWbemObjectSet> nodes;
  ASSERT_EQ(
      CoCreateInstance(__uuidof(SWbemLocator), nullptr, CLSCTX_INPROC_SERVER, IID_PPV_ARGS(locator.GetAddressOf())),
      S_OK);
  ASSERT_EQ(locator->ConnectServer(text(L"localhost."), text(L"root/MSCluster"), {}, {}, {}, {}, 0, {}, &scripting),
            S_OK);
  ASSERT_EQ(scripting->InstancesOf(text(L"MSCluster_Node"), 0, {}, &nodes), S_OK);
  LONG count = 0;
  nodes->get_Count(&count);
  EXPECT_EQ(count, 3);
}

struct Sink final : IWbemObjectSink {
  STDMETHODIMP QueryInterface(REFIID, void**) override { return E_NOINTERFACE; }
  STDMETHODIMP_(ULONG) AddRef() override { return 1; }
  STDMETHODIMP_(ULONG) Release() override { return 1; }
  STDMETHODIMP Indicate(LONG, IWbemClassObject**) override {
    indicating_thread = GetCurrentThreadId();
    return E_NOINTERFACE;
  }
  STDMETHODIMP SetStatus(LONG, HRESULT code, BSTR, IWbemClassObject*) override {
    status = code;
    SetEvent(ended);
    return reply;
  }

  HRESULT reply = S_OK;
  ULONG status = 0, indicating_thread = 0;
  HANDLE ended = CreateEventW(nullptr, TRUE, FALSE, nullptr);
};

TEST_F(Com, ASinkThatCannotBeCalledHearsOfIt) {
  Sink sink;
  services->CreateInstanceEnumAsync(text(L"MSCluster_Node"), 0, {}, &sink);
  EXPECT_EQ(sink.status, WBEM_E_NOT_SUPPORTED);
}

TEST_F(Com, TheCallFailsIfItsSinkCannotHearTheEnd) {
  Sink sink;
  sink.reply = RPC_E_DISCONNECTED;
  EXPECT_EQ(ULONG(services->CreateInstanceEnumAsync(text(L"MSCluster_GroupSet"), 0, {}, &sink)), WBEM_E_NOT_SUPPORTED);
}

// These run as N1.
class OnNode : public Com {
 protected:
  bool has(const wchar_t* member) {
    VARIANT value{};
    return first->Get(member, 0, &value, {}, {}) == S_OK && value.vt != VT_NULL;
  }

  ULONG call(const wchar_t* path, const wchar_t* method) {
    return services->ExecMethod(text(path), text(method), 0, {}, {}, &first, {});
  }
};

TEST_F(OnNode, AConnectionNeedsTheSecuritySettingsThatWindowsDemands) {
  const auto result = [&](auto... settings) {
    const ULONG code = connect(settings...);
    return code != 0 ? code : query(L"SELECT * FROM MSCluster_Node");
  };
  EXPECT_EQ(result(L"\\\\N2\\root\\MSCluster"), 0U);
  EXPECT_EQ(result(L"\\\\N2\\root\\MSCluster", RPC_C_AUTHN_LEVEL_CALL), WBEM_E_ACCESS_DENIED);
  EXPECT_EQ(result(L"\\\\N1\\root\\MSCluster", RPC_C_AUTHN_LEVEL_CALL), 0U);
  EXPECT_EQ(result(L"root\\MSCluster", 0, RPC_C_IMP_LEVEL_IDENTIFY), WBEM_E_ACCESS_DENIED);
  EXPECT_EQ(result(L"\\\\N2\\root\\MSCluster", 0, 0, L"user"), 0U);
  EXPECT_EQ(result(L"\\\\N1\\root\\MSCluster", 0, 0, L"user"), WBEM_E_LOCAL_CREDENTIALS);
}

TEST_F(OnNode, ForbiddenArgumentsAreRefused) {
  query(L"SELECT * FROM MSCluster_Node");
  VARIANT weight{};
  weight.vt = VT_I2;
  EXPECT_EQ(ULONG(first->Put(L"NodeWeight", 0, &weight, 0)), WBEM_E_TYPE_MISMATCH);
  for (const wchar_t* authority : {L"ntlmdomain:CORP", L"CORP"})
    EXPECT_EQ(connect(L"\\\\N2\\root\\MSCluster", 0, 0, L"CORP\\user", authority), WBEM_E_INVALID_PARAMETER);
  EXPECT_EQ(connect(L"\\\\N2\\root\\MSCluster", 0, 0, L"user", L"ntlmdomain:CORP"), 0U);
  EXPECT_EQ(connect(L"root\\cimv2", 0, 0, L"user"), WBEM_E_LOCAL_CREDENTIALS);
}

TEST_F(OnNode, AnEventQueryNeedsItsFlags) {
  ComPtr<IEnumWbemClassObject> events;
  const BSTR wql = text(L"SELECT * FROM __InstanceCreationEvent WITHIN 1 WHERE TargetInstance ISA 'MSCluster_Node'");
  EXPECT_EQ(ULONG(services->ExecNotificationQuery(text(L"WQL"), wql, 0, {}, &events)), WBEM_E_INVALID_PARAMETER);
}

TEST_F(OnNode, ASinkIsCalledOnlyWhileItsApartmentDispatchesMessages) {
  static Sink sink;
  std::thread([&] {
    CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED);
    const BSTR wql =
        text(L"SELECT * FROM __InstanceModificationEvent WITHIN 1 WHERE TargetInstance ISA 'MSCluster_Node'");
    ASSERT_EQ(services->ExecNotificationQueryAsync(text(L"WQL"), wql, 0, {}, &sink), S_OK);
    ASSERT_EQ(call(L"MSCluster_Node='N3'", L"Pause"), 0U);
    // Block without dispatching messages, until the library has advised of that.
    const std::string advisories = std::getenv("CLUSAPI_STATE_DIR") + std::string("/advisories");
    const auto is_advised = [&] {
      std::string lines;
      std::getline(std::ifstream(advisories), lines, '\0');
      return lines.find("message loop") != std::string::npos;
    };
    for (int i = 0; i < 3000 && !is_advised(); ++i) Sleep(100);
    EXPECT_TRUE(is_advised());
    EXPECT_EQ(sink.indicating_thread, 0U);
    DWORD index = 0;
    EXPECT_EQ(CoWaitForMultipleHandles(0, 300'000, 1, &sink.ended, &index), S_OK);
    EXPECT_EQ(sink.indicating_thread, GetCurrentThreadId());
    EXPECT_EQ(sink.status, WBEM_E_NOT_SUPPORTED);
    CoUninitialize();
  }).join();
}

TEST_F(OnNode, AResultHasOnlyTheKeysThatWereSelected) {
  ASSERT_EQ(query(L"SELECT State FROM MSCluster_Node"), 0U);
  EXPECT_FALSE(has(L"Name") || has(L"__PATH"));
  ASSERT_EQ(query(L"SELECT State, __PATH FROM MSCluster_Node"), 0U);
  EXPECT_TRUE(has(L"__PATH"));
}

TEST_F(OnNode, TheHostSuppliesWhatIsNotSimulated) {
  ASSERT_EQ(connect(L"root\\cimv2"), 0U);
  ASSERT_EQ(query(L"SELECT FreePhysicalMemory, CurrentTimeZone FROM Win32_OperatingSystem WHERE CSName = 'N1'"), 0U);
  EXPECT_TRUE(has(L"FreePhysicalMemory") && has(L"CurrentTimeZone"));
  EXPECT_EQ(services->GetObject(text(L"Win32_OperatingSystem=@"), 0, {}, &first, {}), S_OK);
  EXPECT_EQ(query(L"SELECT * FROM Win32_Service WHERE Name = 'EventLog' AND SystemName = 'N1'"), 0U);
  EXPECT_EQ(query(L"SELECT * FROM Win32_Process"), 0U);
}

TEST_F(OnNode, ARequestByItsNameChangesOnlyWhatIsSimulated) {
  ASSERT_EQ(connect(L"\\\\N1\\root\\cimv2"), 0U);
  EXPECT_EQ(call(L"Win32_Service.Name='NoSuchService'", L"StopService"), WBEM_E_ACCESS_DENIED);
  EXPECT_EQ(call(L"Win32_Service.Name='ClusSvc'", L"StopService"), 0U);
  EXPECT_EQ(query(L"SELECT * FROM Win32_Service WHERE Name = 'ClusSvc' AND State = 'Stopped'"), 0U);
}

}  // namespace
