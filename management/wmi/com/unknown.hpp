#pragma once
// The base classes of this library's COM objects, and the conversion between exceptions and HRESULTs.
//
// Objects are reference-counted, and by default any thread may call them. A method that can throw does its work inside
// guard() or give(), which catch exceptions and preserve the caller's last error. The DLL is never unloaded.
#include "wmi/routing.hpp"
// These headers must follow <windows.h>, which routing.hpp includes.
#include <wbemcli.h>
#include <wrl/client.h>

#include <atomic>
#include <mutex>

#if defined(__GNUC__)
#pragma GCC diagnostic ignored "-Wnon-virtual-dtor"  // no COM interface has one
#pragma GCC diagnostic ignored "-Woverflow"          // MinGW's WBEM_E_* are unsigned
#endif

namespace clus::wmi {

using Microsoft::WRL::ComPtr;

struct ComError {
  explicit ComError(std::int64_t number) : code(static_cast<HRESULT>(number)) {}
  HRESULT code;
};

inline HRESULT check(HRESULT code) {
  if (FAILED(code)) throw ComError{code};
  return code;
}

// Returns the HRESULT of the exception being handled, and stores its message, if any, in the thread's COM error object.
HRESULT current_hresult() noexcept;

template <class Body>
HRESULT guard(const Body& body) noexcept try {
  const KeptLastError kept;
  if constexpr (std::is_void_v<decltype(body())>) {
    body();
    return S_OK;
  } else {
    return body();
  }
} catch (...) {
  return current_hresult();
}

HRESULT unsupported(const char* call) noexcept;

// Stores the result of `produce` in a required output parameter, and returns an HRESULT. On failure, the output is
// null.
template <class Value, class Produce>
HRESULT give(Value* output, const Produce& produce) noexcept {
  if (output == nullptr) return WBEM_E_INVALID_PARAMETER;
  *output = {};
  return guard([&] {
    if constexpr (requires { produce().Detach(); })
      *output = produce().Detach();
    else
      *output = produce();
  });
}

template <class Object, class... Arguments>
ComPtr<Object> make(Arguments&&... arguments) {
  return new Object(std::forward<Arguments>(arguments)...);
}

// Calls QueryInterface. Returns null if `object` is null or lacks the interface.
template <class Interface>
ComPtr<Interface> query(IUnknown* object, REFIID iid = __uuidof(Interface)) {
  ComPtr<Interface> found;
  if (object != nullptr) object->QueryInterface(iid, reinterpret_cast<void**>(found.GetAddressOf()));
  return found;
}

HRESULT system_class_object(REFCLSID clsid, REFIID iid, void** object);

template <class Interface>
ComPtr<Interface> create_system_object(REFCLSID clsid) {
  ComPtr<IClassFactory> factory;
  ComPtr<Interface> object;
  check(system_class_object(clsid, IID_PPV_ARGS(factory.GetAddressOf())));
  check(factory->CreateInstance(nullptr, __uuidof(Interface), reinterpret_cast<void**>(object.GetAddressOf())));
  return object;
}

// Implements IUnknown for the given interfaces. By default the object is free-threaded: other apartments get a direct
// pointer instead of a proxy.
template <class First, class... Others>
class Unknown : public First, public Others... {
 public:
  STDMETHODIMP QueryInterface(REFIID iid, void** object) override {
    if (object == nullptr) return E_POINTER;
    *object = nullptr;
    if (iid == __uuidof(IMarshal) && is_free_threaded()) {
      const std::lock_guard lock(mutex_);
      if (!marshaler_) CoCreateFreeThreadedMarshaler(static_cast<First*>(this), marshaler_.GetAddressOf());
      return marshaler_ ? marshaler_->QueryInterface(iid, object) : E_OUTOFMEMORY;
    }
    if (iid == __uuidof(IUnknown) || iid == __uuidof(First) || is_also(iid)) *object = static_cast<First*>(this);
    ((*object = iid == __uuidof(Others) ? static_cast<Others*>(this) : *object), ...);
    if (*object == nullptr) return E_NOINTERFACE;
    AddRef();
    return S_OK;
  }

  STDMETHODIMP_(ULONG) AddRef() override { return ++references_; }

  STDMETHODIMP_(ULONG) Release() override {
    const ULONG left = --references_;
    if (left == 0) {
      const KeptLastError kept;
      delete this;
    }
    return left;
  }

 protected:
  virtual ~Unknown() = default;
  // Derived classes override this to make QueryInterface accept more interface IDs, such as that of a base interface.
  virtual bool is_also(REFIID) const { return false; }
  virtual bool is_free_threaded() const { return true; }

  std::recursive_mutex mutex_;  // guards the object's mutable state, also in derived classes

 private:
  std::atomic<ULONG> references_ = 0;
  ComPtr<IUnknown> marshaler_;
};

// Implements IClientSecurity as a real COM proxy does, so that clients can call CoSetProxyBlanket. The settings are
// also forwarded to `system_`, if the object wraps a system proxy.
template <class Interface>
class Proxy : public Unknown<Interface, IClientSecurity> {
 public:
  STDMETHODIMP QueryBlanket(IUnknown*, DWORD* service, DWORD* authorization, OLECHAR** principal, DWORD* level,
                            DWORD* impersonation, void** identity, DWORD* capabilities) override {
    if (system_)
      return CoQueryProxyBlanket(system_.Get(), service, authorization, principal, level, impersonation, identity,
                                 capabilities);
    if (service) *service = RPC_C_AUTHN_WINNT;
    if (authorization) *authorization = RPC_C_AUTHZ_NONE;
    if (principal) *principal = nullptr;
    if (level) *level = level_;
    if (impersonation) *impersonation = impersonation_;
    if (identity) *identity = nullptr;
    if (capabilities) *capabilities = EOAC_NONE;
    return S_OK;
  }

  STDMETHODIMP SetBlanket(IUnknown*, DWORD service, DWORD authorization, OLECHAR* principal, DWORD level,
                          DWORD impersonation, void* identity, DWORD capabilities) override {
    level_ = level == RPC_C_AUTHN_LEVEL_DEFAULT ? RPC_C_AUTHN_LEVEL_PKT_PRIVACY : level;
    impersonation_ = impersonation == RPC_C_IMP_LEVEL_DEFAULT ? RPC_C_IMP_LEVEL_IMPERSONATE : impersonation;
    return system_ ? CoSetProxyBlanket(system_.Get(), service, authorization, principal, level, impersonation, identity,
                                       capabilities)
                   : S_OK;
  }

  STDMETHODIMP CopyProxy(IUnknown* proxy, IUnknown** copy) override {
    return give(copy, [&] { return ComPtr<IUnknown>(proxy); });
  }

 protected:
  ComPtr<Interface> system_;
  // The security levels that the client set with CoSetProxyBlanket. Until then, they are assumed to be sufficient.
  std::atomic<DWORD> level_ = RPC_C_AUTHN_LEVEL_PKT_PRIVACY, impersonation_ = RPC_C_IMP_LEVEL_IMPERSONATE;
};

}  // namespace clus::wmi
