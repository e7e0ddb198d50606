// Replaces .NET Framework's wminet_utils.dll, through which System.Management calls WMI, where that DLL is missing, as
// under Wine. Unlike the original, it does not apply credentials to COM proxies.
// Source: Microsoft, "Windows Management Instrumentation (WMI) and Performance Counters (Unmanaged API Reference)".
#include "wmi/com/locator.hpp"

// The macros below define exports that forward to a COM method of `self`. The leading int parameter is unused.
#define CLUS_LIST(...) __VA_ARGS__
#define CLUS_OBJECT(name, parameters, arguments) \
  HRESULT WINAPI name(int, IWbemClassObject* self CLUS_LIST parameters) { return self->name arguments; }
#define CLUS_QUALIFIERS(name, parameters, arguments) \
  HRESULT WINAPI QualifierSet_##name(int, IWbemQualifierSet* self CLUS_LIST parameters) { return self->name arguments; }
#define CLUS_SERVICES(name, parameters, arguments)                                                      \
  HRESULT WINAPI name##Wmi(CLUS_LIST parameters, DWORD, DWORD, IWbemServices* self, BSTR, BSTR, BSTR) { \
    return self->name arguments;                                                                        \
  }

namespace clus::wmi::net_utils {

// The COM interface that System.Management's sinks implement instead of IWbemObjectSink.
struct ManagedSink : IUnknown {
  static constexpr IID kId{0x87A5AD68, 0xA38A, 0x43EF, {0xAC, 0xA9, 0xEF, 0xE9, 0x10, 0xE5, 0xD2, 0x4C}};
  STDMETHOD(Indicate)(IWbemClassObject* object) = 0;
  STDMETHOD(SetStatus)(LONG flags, HRESULT code, BSTR text, IWbemClassObject* object) = 0;
};

class SinkAdapter final : public Unknown<IWbemObjectSink> {
 public:
  explicit SinkAdapter(IUnknown* sink) : sink_(query<ManagedSink>(sink, ManagedSink::kId)) {
    if (!sink_) throw ComError{E_NOINTERFACE};
  }

  STDMETHODIMP Indicate(LONG count, IWbemClassObject** objects) override {
    return guard([&] {
      for (LONG i = 0; i < count; ++i) check(sink_->Indicate(objects[i]));
    });
  }

  STDMETHODIMP SetStatus(LONG flags, HRESULT code, BSTR text, IWbemClassObject* object) override {
    return sink_->SetStatus(flags, code, text, object);
  }

 private:
  const ComPtr<ManagedSink> sink_;
};

extern "C" {

// clang-format off
CLUS_OBJECT(BeginEnumeration, (, LONG a), (a))
CLUS_OBJECT(BeginMethodEnumeration, (, LONG a), (a))
CLUS_OBJECT(Clone, (, IWbemClassObject** a), (a))
CLUS_OBJECT(CompareTo, (, LONG a, IWbemClassObject* b), (a, b))
CLUS_OBJECT(Delete, (, LPCWSTR a), (a))
CLUS_OBJECT(DeleteMethod, (, LPCWSTR a), (a))
CLUS_OBJECT(EndEnumeration, (), ())
CLUS_OBJECT(EndMethodEnumeration, (), ())
CLUS_OBJECT(Get, (, LPCWSTR a, LONG b, VARIANT* c, CIMTYPE* d, LONG* e), (a, b, c, d, e))
CLUS_OBJECT(GetMethod, (, LPCWSTR a, LONG b, IWbemClassObject** c, IWbemClassObject** d), (a, b, c, d))
CLUS_OBJECT(GetMethodOrigin, (, LPCWSTR a, BSTR* b), (a, b))
CLUS_OBJECT(GetMethodQualifierSet, (, LPCWSTR a, IWbemQualifierSet** b), (a, b))
CLUS_OBJECT(GetNames, (, LPCWSTR a, LONG b, VARIANT* c, SAFEARRAY** d), (a, b, c, d))
CLUS_OBJECT(GetObjectText, (, LONG a, BSTR* b), (a, b))
CLUS_OBJECT(GetPropertyOrigin, (, LPCWSTR a, BSTR* b), (a, b))
CLUS_OBJECT(GetPropertyQualifierSet, (, LPCWSTR a, IWbemQualifierSet** b), (a, b))
CLUS_OBJECT(GetQualifierSet, (, IWbemQualifierSet** a), (a))
CLUS_OBJECT(InheritsFrom, (, LPCWSTR a), (a))
CLUS_OBJECT(Next, (, LONG a, BSTR* b, VARIANT* c, CIMTYPE* d, LONG* e), (a, b, c, d, e))
CLUS_OBJECT(NextMethod, (, LONG a, BSTR* b, IWbemClassObject** c, IWbemClassObject** d), (a, b, c, d))
CLUS_OBJECT(Put, (, LPCWSTR a, LONG b, VARIANT* c, CIMTYPE d), (a, b, c, d))
CLUS_OBJECT(PutMethod, (, LPCWSTR a, LONG b, IWbemClassObject* c, IWbemClassObject* d), (a, b, c, d))
CLUS_OBJECT(SpawnDerivedClass, (, LONG a, IWbemClassObject** b), (a, b))
CLUS_OBJECT(SpawnInstance, (, LONG a, IWbemClassObject** b), (a, b))

CLUS_QUALIFIERS(BeginEnumeration, (, LONG a), (a))
CLUS_QUALIFIERS(Delete, (, LPCWSTR a), (a))
CLUS_QUALIFIERS(EndEnumeration, (), ())
CLUS_QUALIFIERS(Get, (, LPCWSTR a, LONG b, VARIANT* c, LONG* d), (a, b, c, d))
CLUS_QUALIFIERS(GetNames, (, LONG a, SAFEARRAY** b), (a, b))
CLUS_QUALIFIERS(Next, (, LONG a, BSTR* b, VARIANT* c, LONG* d), (a, b, c, d))
CLUS_QUALIFIERS(Put, (, LPCWSTR a, VARIANT* b, LONG c), (a, b, c))

CLUS_SERVICES(CreateClassEnum, (BSTR a, LONG b, IWbemContext* c, IEnumWbemClassObject** d), (a, b, c, d))
CLUS_SERVICES(CreateInstanceEnum, (BSTR a, LONG b, IWbemContext* c, IEnumWbemClassObject** d), (a, b, c, d))
CLUS_SERVICES(ExecNotificationQuery, (BSTR a, BSTR b, LONG c, IWbemContext* d, IEnumWbemClassObject** e), (a, b, c, d, e))
CLUS_SERVICES(ExecQuery, (BSTR a, BSTR b, LONG c, IWbemContext* d, IEnumWbemClassObject** e), (a, b, c, d, e))
CLUS_SERVICES(PutClass, (IWbemClassObject* a, LONG b, IWbemContext* c, IWbemCallResult** d), (a, b, c, d))
CLUS_SERVICES(PutInstance, (IWbemClassObject* a, LONG b, IWbemContext* c, IWbemCallResult** d), (a, b, c, d))
// clang-format on

HRESULT WINAPI ConnectServerWmi(BSTR path, BSTR user, BSTR password, BSTR locale, LONG flags, BSTR authority,
                                IWbemContext* context, IWbemServices** services, DWORD impersonation, LONG level) {
  return guard([&] {
    check(make_locator()->ConnectServer(path, user, password, locale, flags, authority, context, services));
    CoSetProxyBlanket(*services, RPC_C_AUTHN_WINNT, 0, nullptr, level < 0 ? 0 : level, impersonation, nullptr, 0);
  });
}

HRESULT WINAPI CloneEnumWbemClassObject(IEnumWbemClassObject** copy, DWORD, DWORD, IEnumWbemClassObject* self, BSTR,
                                        BSTR, BSTR) {
  return self->Clone(copy);
}

HRESULT WINAPI GetCurrentApartmentType(int, IComThreadingInfo* self, APTTYPE* type) {
  return self->GetCurrentApartmentType(type);
}
HRESULT WINAPI GetDemultiplexedStub(IUnknown* sink, BOOL, IUnknown** stub) {
  return give(stub, [&] { return make<SinkAdapter>(sink); });
}

// Returns the thread's COM error object. exports.def exports it as GetErrorInfo, a name that oleaut32 already declares.
IErrorInfo* WINAPI TakeErrorInfo() {
  IErrorInfo* error = nullptr;
  return GetErrorInfo(0, &error) == S_OK ? error : nullptr;
}

HRESULT WINAPI SetSecurity(BOOL* needs_reset, HANDLE*) {
  return give(needs_reset, [] { return FALSE; });
}
HRESULT WINAPI ResetSecurity(HANDLE) { return S_OK; }
HRESULT WINAPI BlessIWbemServices(IWbemServices*, BSTR, BSTR, BSTR, DWORD, DWORD) { return S_OK; }
HRESULT WINAPI BlessIWbemServicesObject(IUnknown*, BSTR, BSTR, BSTR, DWORD, DWORD) { return S_OK; }
HRESULT WINAPI Initialize(BOOL) { return S_OK; }
LONG WINAPI VerifyClientKey() { return ERROR_SUCCESS; }
HRESULT WINAPI GetPropertyHandle(int, IUnknown*, LPCWSTR, CIMTYPE*, LONG*) { return unsupported("IWbemObjectAccess"); }
HRESULT WINAPI WritePropertyValue(int, IUnknown*, LONG, LONG, const BYTE*) { return unsupported("IWbemObjectAccess"); }
}
}  // namespace clus::wmi::net_utils
