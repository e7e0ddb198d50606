// Asks each computer of its arguments for its facts, through every interface of Windows that has them.
// It prints "NAME|FACT|INTERFACE|ANSWER" for facts_test.py.
#include <winsock2.h>
// These need winsock2.h.
#include <lm.h>
#include <wbemdisp.h>
#include <wbemidl.h>
#include <ws2tcpip.h>

#include <cstdio>
#include <string>

#include "../../management/wmi/mi/abi.hpp"

namespace {

using Text = std::wstring;
namespace mi = clus::wmi::mi;

BSTR bstr(const Text& text) { return SysAllocString(text.c_str()); }

Text failure(DWORD code) {
  const DWORD win32 = code >> 16U == 0x8007 ? code & 0xFFFFU : code;
  if (win32 == RPC_S_SERVER_UNAVAILABLE || win32 == ERROR_BAD_NETPATH) return L"unreachable";
  return win32 == ERROR_SERVICE_DOES_NOT_EXIST ? L"" : L"error " + std::to_wstring(code);
}

Text text_of(VARIANT value) { return SUCCEEDED(VariantChangeType(&value, &value, 0, VT_BSTR)) ? value.bstrVal : L"?"; }

Text by_com(const Text& host, const Text& query, const wchar_t* member) {
  IWbemLocator* locator = nullptr;
  IWbemServices* services = nullptr;
  IEnumWbemClassObject* list = nullptr;
  IWbemClassObject* found = nullptr;
  ULONG count = 0;
  VARIANT value{};
  CoCreateInstance(__uuidof(WbemLocator), nullptr, CLSCTX_INPROC_SERVER, IID_PPV_ARGS(&locator));
  HRESULT code = locator->ConnectServer(bstr(L"\\\\" + host + L"\\root\\cimv2"), {}, {}, {}, 0, {}, {}, &services);
  if (code == S_OK) code = services->ExecQuery(bstr(L"WQL"), bstr(query), 0, {}, &list);
  if (code == S_OK) code = list->Next(-1, 1, &found, &count);
  if (code == S_OK) code = found->Get(member, 0, &value, {}, {});
  return FAILED(code) ? failure(code) : text_of(value);
}

Text by_scripting(const Text& host, const Text& query, const wchar_t* member) {
  ISWbemServices* services = nullptr;
  ISWbemObjectSet* list = nullptr;
  ISWbemObject* found = nullptr;
  ISWbemPropertySet* properties = nullptr;
  ISWbemProperty* property = nullptr;
  VARIANT value{};
  HRESULT code = CoGetObject((L"winmgmts:\\\\" + host + L"\\root\\cimv2").c_str(), nullptr, IID_PPV_ARGS(&services));
  if (code == S_OK) code = services->ExecQuery(bstr(query), bstr(L"WQL"), 0, {}, &list);
  if (code == S_OK && FAILED(list->ItemIndex(0, &found))) return {};
  if (code == S_OK) code = found->get_Properties_(&properties);
  if (code == S_OK) code = properties->Item(bstr(member), 0, &property);
  if (code == S_OK) code = property->get_Value(&value);
  return FAILED(code) ? failure(code) : text_of(value);
}

Text by_mi(const Text& host, const Text& query, const wchar_t* member) {
  const HMODULE library = LoadLibraryExW(L"mi.dll", nullptr, LOAD_LIBRARY_SEARCH_SYSTEM32);
  mi::Application application{};
  mi::Session session{};
  mi::Operation operation{};
  reinterpret_cast<mi::Initialize>(reinterpret_cast<void*>(GetProcAddress(library, "MI_Application_InitializeV1")))(
      0, nullptr, nullptr, &application);
  application.ft->new_session(&application, {}, host.c_str(), {}, {}, {}, &session);
  session.ft->query_instances(&session, 0, {}, L"root/cimv2", L"WQL", query.c_str(), nullptr, &operation);
  const mi::Instance *found = nullptr, *error = nullptr;
  mi::Boolean has_more = false;
  mi::Number result = 0, type = 0;
  mi::Value value{};
  operation.ft->get_instance(&operation, &found, &has_more, &result, nullptr, &error);
  if (result != mi::kOk && error->ft->get_element(error, L"error_Code", &value, {}, {}, {}) == mi::kOk)
    return failure(value.uint32);
  if (!found || found->ft->get_element(found, member, &value, &type, {}, {}) != mi::kOk) return {};
  return type == mi::kString ? value.string : std::to_wstring(value.uint32);
}

Text by_manager(const Text& host, const wchar_t* name) {
  const SC_HANDLE manager = OpenSCManagerW(host.c_str(), nullptr, SC_MANAGER_CONNECT);
  const SC_HANDLE service = manager ? OpenServiceW(manager, name, GENERIC_READ) : nullptr;
  SERVICE_STATUS status{};
  if (!service || !QueryServiceStatus(service, &status)) return failure(GetLastError());
  return status.dwCurrentState == SERVICE_RUNNING   ? L"Running"
         : status.dwCurrentState == SERVICE_STOPPED ? L"Stopped"
                                                    : L"?";
}

Text by_registry(const Text& host, const wchar_t* key, const wchar_t* name) {
  HKEY root = nullptr;
  wchar_t value[256];
  DWORD cb = sizeof value;
  LSTATUS code = RegConnectRegistryW(host == L"." ? nullptr : host.c_str(), HKEY_LOCAL_MACHINE, &root);
  if (code == 0) code = RegGetValueW(root, key, name, RRF_RT_REG_SZ, nullptr, value, &cb);
  return code == 0 ? value : failure(code);
}

Text by_net_api(Text host) {
  WKSTA_INFO_100* info = nullptr;
  const DWORD code = NetWkstaGetInfo(host.data(), 100, reinterpret_cast<BYTE**>(&info));
  return code == 0 ? info->wki100_computername : failure(code);
}

Text name_of_account(const Text& host) {
  BYTE sid[SECURITY_MAX_SID_SIZE];
  wchar_t domain[256];
  DWORD cb = sizeof sid, cch = 256;
  SID_NAME_USE use{};
  const wchar_t* const server = host == L"." ? nullptr : host.c_str();
  return LookupAccountNameW(server, L"SYSTEM", sid, &cb, domain, &cch, &use) ? L"found" : failure(GetLastError());
}

// Returns the first byte of its address, its canonical name, and the name of that address.
Text by_winsock(const Text& host) {
  ADDRINFOW hints{}, *found = nullptr;
  hints.ai_flags = AI_CANONNAME;
  wchar_t reverse[256] = L"";
  if (const int code = GetAddrInfoW(host.c_str(), nullptr, &hints, &found)) return failure(code);
  GetNameInfoW(found->ai_addr, static_cast<int>(found->ai_addrlen), reverse, 256, nullptr, 0, NI_NAMEREQD);
  Text answer = std::to_wstring(found->ai_addr->sa_data[2]) + L' ' + found->ai_canonname + L' ' + reverse;
  FreeAddrInfoW(found);
  return answer;
}

void ask(const Text& host) {
  const auto print = [&](const char* fact, const char* way, const Text& answer) {
    std::printf("%ls|%s|%s|%ls\n", host.c_str(), fact, way, answer.c_str());
  };
  const auto print_wmi = [&](const char* fact, const wchar_t* member, const Text& from) {
    const Text query = L"SELECT * FROM Win32_" + from;
    print(fact, "COM", by_com(host, query, member));
    print(fact, "scripting", by_scripting(host, query, member));
    print(fact, "MI", by_mi(host, query, member));
  };
  print("Service", "manager", by_manager(host, L"ClusSvc"));
  print_wmi("Service", L"State", L"Service WHERE Name = 'ClusSvc'");
  print("Web", "manager", by_manager(host, L"W3SVC"));
  print_wmi("Web", L"State", L"Service WHERE Name = 'W3SVC'");
  print("display", "registry", by_registry(host, LR"(System\CurrentControlSet\Services\ClusSvc)", L"DisplayName"));
  print_wmi("display", L"DisplayName", L"Service WHERE Name = 'ClusSvc'");
  print("name", "registry",
        by_registry(host, LR"(System\CurrentControlSet\Control\ComputerName\ActiveComputerName)", L"ComputerName"));
  print("name", "NetWkstaGetInfo", by_net_api(host));
  print_wmi("name", L"Name", L"ComputerSystem");
  print("domain", "registry", by_registry(host, LR"(System\CurrentControlSet\Services\Tcpip\Parameters)", L"Domain"));
  print_wmi("domain", L"Domain", L"ComputerSystem");
  print("build", "registry", by_registry(host, LR"(Software\Microsoft\Windows NT\CurrentVersion)", L"CurrentBuild"));
  print_wmi("build", L"BuildNumber", L"OperatingSystem");
  print_wmi("processors", L"NumberOfCores", L"Processor");
  print("account", "LookupAccountName", name_of_account(host));
  if (iswalpha(host[0])) print("address", "Winsock", by_winsock(host));
}

}  // namespace

int main(int count, char** arguments) {
  WSADATA sockets;
  WSAStartup(MAKEWORD(2, 2), &sockets);
  CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED);
  for (int i = 1; i < count; ++i) ask(Text(arguments[i], arguments[i] + lstrlenA(arguments[i])));
}
