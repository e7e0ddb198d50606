#include "wmi/scripting/dispatch.hpp"

namespace clus::wmi {
namespace {

class ScriptEnumerator final : public Unknown<IEnumVARIANT> {
 public:
  ScriptEnumerator(std::function<ComPtr<IDispatch>(std::size_t)> item, std::size_t next)
      : item_(std::move(item)), next_(next) {}

  STDMETHODIMP Next(ULONG count, VARIANT* items, ULONG* fetched) override {
    if (items == nullptr) return E_POINTER;
    std::fill_n(items, count, VARIANT{});
    const std::lock_guard lock(mutex_);
    ULONG done = 0;
    const HRESULT code = guard([&] {
      for (; done < count && (items[done].pdispVal = item_(next_).Detach()) != nullptr; ++done, ++next_)
        items[done].vt = VT_DISPATCH;
      return done == count ? S_OK : S_FALSE;
    });
    if (fetched) *fetched = done;
    return code;
  }

  STDMETHODIMP Skip(ULONG count) override {
    const std::lock_guard lock(mutex_);
    next_ += count;
    return guard([&] { return count == 0 || item_(next_ - 1) ? S_OK : S_FALSE; });
  }

  STDMETHODIMP Reset() override {
    const std::lock_guard lock(mutex_);
    next_ = 0;
    return S_OK;
  }

  STDMETHODIMP Clone(IEnumVARIANT** copy) override {
    const std::lock_guard lock(mutex_);
    return give(copy, [&] { return make<ScriptEnumerator>(item_, next_); });
  }

 private:
  const std::function<ComPtr<IDispatch>(std::size_t)> item_;
  std::size_t next_;
};

// Replaces null arguments of optional parameters with their defaults. Clients pass null to omit a parameter, but
// ITypeInfo::Invoke would refuse to convert it.
void fill_in_defaults(ITypeInfo& type, DISPID id, std::vector<Variant>& last_first, std::size_t named) {
  FUNCDESC* function = nullptr;
  for (UINT i = 0; SUCCEEDED(type.GetFuncDesc(i, &function)); ++i) {
    const std::size_t given =
        function->memid == id ? std::min<std::size_t>(function->cParams, last_first.size() - named) : 0;
    for (std::size_t position = 0; position < given; ++position) {
      const ELEMDESC& parameter = function->lprgelemdescParam[position];
      Variant& argument = last_first[last_first.size() - 1 - position];
      if (!is_nothing(argument) || (parameter.paramdesc.wParamFlags & PARAMFLAG_FHASDEFAULT) == 0) continue;
      argument.Detach();
      if (parameter.tdesc.vt == VT_DISPATCH)
        argument.vt = VT_DISPATCH;
      else
        VariantCopy(&argument, &parameter.paramdesc.pparamdescex->varDefaultValue);
    }
    type.ReleaseFuncDesc(function);
  }
}

}  // namespace

// Loads the type information of a WMI scripting interface from the system's type library. It is never released.
ITypeInfo& type_info_of(REFIID iid) {
  constexpr GUID kWbemScripting{0x565783C6, 0xCB41, 0x11D1, {0x8B, 0x02, 0, 0x60, 0x08, 0x06, 0xD9, 0xB6}};
  ITypeLib* library = nullptr;
  ITypeInfo* type = nullptr;
  check(LoadRegTypeLib(kWbemScripting, 1, 2, LOCALE_NEUTRAL, &library));
  const HRESULT code = library->GetTypeInfoOfGuid(iid, &type);
  // Wine's type library lacks ISWbemObjectEx, so fall back to its base interface.
  if (FAILED(code) && iid == __uuidof(ISWbemObjectEx)) return type_info_of(__uuidof(ISWbemObject));
  check(code);
  return *type;
}

HRESULT invoke_declared(void* object, ITypeInfo& type, DISPID id, WORD flags, const DISPPARAMS& arguments,
                        VARIANT* result, EXCEPINFO* error, UINT* wrong) {
  std::vector<Variant> copies;
  for (const VARIANT& each : std::span(arguments.rgvarg, arguments.cArgs)) copies.push_back(dereferenced(each));
  if (std::ranges::any_of(copies, is_nothing)) fill_in_defaults(type, id, copies, arguments.cNamedArgs);
  DISPPARAMS completed{copies.data(), arguments.rgdispidNamedArgs, arguments.cArgs, arguments.cNamedArgs};
  if ((flags & (DISPATCH_METHOD | DISPATCH_PROPERTYGET)) != 0 && id == DISPID_NEWENUM) flags = DISPATCH_PROPERTYGET;
  Variant unused;
  if (error) *error = {};
  SetErrorInfo(0, nullptr);
  const HRESULT code = type.Invoke(object, id, flags, &completed, result ? result : &unused, error, wrong);
  return code == DISP_E_EXCEPTION && error && !error->bstrDescription ? raise_if_failed(error->scode, error) : code;
}

HRESULT raise_if_failed(HRESULT code, EXCEPINFO* error) {
  if (SUCCEEDED(code) || error == nullptr) return code;
  *error = {};
  error->scode = code;
  if (ComPtr<IErrorInfo> cause; GetErrorInfo(0, cause.GetAddressOf()) == S_OK)
    cause->GetDescription(&error->bstrDescription);
  return DISP_E_EXCEPTION;
}

ComPtr<IEnumVARIANT> make_script_enumerator(std::function<ComPtr<IDispatch>(std::size_t)> item) {
  return make<ScriptEnumerator>(std::move(item), 0);
}

}  // namespace clus::wmi
