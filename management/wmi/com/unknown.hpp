#pragma once
// The base of our COM objects, and the edge between HRESULTs and exceptions.
//
// References own an object, and the last Release deletes it. Any thread may call it. A method does its work inside
// guard() or give(), which stop exceptions and keep the caller's last error. The DLL is never unloaded.
#include "wmi/routing.hpp"
// after <windows.h>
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

// Returns the code of the exception that is being handled, and leaves its message as the thread's error object.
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

// Stores what `produce` returns in a required output parameter, which is null after a failure.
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

// Returns null if the object lacks the interface.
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

// An object is free-threaded: other apartments get the pointer itself, and no proxy.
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
  virtual bool is_also(REFIID) const { return false; }  // names further interfaces that the first stands for
  virtual bool is_free_threaded() const { return true; }

  std::recursive_mutex mutex_;  // of all that changes in the object

 private:
  std::atomic<ULONG> references_ = 0;
  ComPtr<IUnknown> marshaler_;
};

// Stands for a proxy, on which clients call CoSetProxyBlanket. The settings reach the system's proxy, if it wraps one.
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
  // The defaults of the process are unknown, and count as sufficient.
  std::atomic<DWORD> level_ = RPC_C_AUTHN_LEVEL_PKT_PRIVACY, impersonation_ = RPC_C_IMP_LEVEL_IMPERSONATE;
};

}  // namespace clus::wmi
