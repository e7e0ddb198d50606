#pragma once
// The base classes of the WMI scripting objects, which are dual interfaces described by the system's type library.
//
// The objects only translate: every request goes through IWbemServices. For ownership and threads, see com/unknown.hpp.
#include "wmi/com/variant.hpp"
// This header must follow <windows.h>, which variant.hpp includes.
#include <wbemdisp.h>

namespace clus::wmi {

ITypeInfo& type_info_of(REFIID iid);

HRESULT invoke_declared(void* object, ITypeInfo& type, DISPID id, WORD flags, const DISPPARAMS& arguments,
                        VARIANT* result, EXCEPINFO* error, UINT* wrong);

// Converts a failed HRESULT to a script exception (DISP_E_EXCEPTION), with the message of the thread's COM error
// object.
HRESULT raise_if_failed(HRESULT code, EXCEPINFO* error);

inline VARIANT_BOOL script_bool(bool truth) { return truth ? VARIANT_TRUE : VARIANT_FALSE; }

template <class Interface>
class Dual : public Unknown<Interface> {
 public:
  STDMETHODIMP GetTypeInfoCount(UINT* count) override {
    return give(count, [] { return 1U; });
  }
  STDMETHODIMP GetTypeInfo(UINT, LCID, ITypeInfo** info) override {
    return give(info, [] { return ComPtr<ITypeInfo>(&type()); });
  }
  STDMETHODIMP GetIDsOfNames(REFIID, LPOLESTR* names, UINT count, LCID, DISPID* ids) override {
    return guard([&] { return type().GetIDsOfNames(names, count, ids); });
  }
  STDMETHODIMP Invoke(DISPID id, REFIID, LCID, WORD flags, DISPPARAMS* arguments, VARIANT* result, EXCEPINFO* error,
                      UINT* wrong) override {
    if (arguments == nullptr) return E_INVALIDARG;
    return guard([&] {
      return invoke_declared(static_cast<Interface*>(this), type(), id, flags, *arguments, result, error, wrong);
    });
  }

 protected:
  bool is_also(REFIID iid) const override { return iid == __uuidof(IDispatch); }

 private:
  static ITypeInfo& type() {
    static ITypeInfo& loaded = type_info_of(__uuidof(Interface));
    return loaded;
  }
};

// Creates the enumerator behind a script's For Each. `item` returns the item at an index, or null past the end.
ComPtr<IEnumVARIANT> make_script_enumerator(std::function<ComPtr<IDispatch>(std::size_t)> item);

// A scripting collection of named items: properties, methods, qualifiers or keys.
template <class Interface, class Member>
class Collection : public Dual<Interface> {
 public:
  Collection(cim::Texts names, std::function<ComPtr<Member>(const std::string&)> make_item)
      : names_(std::move(names)), make_item_(std::move(make_item)) {}

  STDMETHODIMP get__NewEnum(IUnknown** items) override {
    return give(items, [&] {
      return make_script_enumerator(
          [names = names_, item = make_item_](std::size_t i) { return i < names.size() ? item(names[i]) : nullptr; });
    });
  }
  STDMETHODIMP Item(BSTR name, LONG, Member** item) override {
    return give(item, [&] {
      const std::string wanted = narrow(name);
      const auto found =
          std::ranges::find_if(names_, [&](const std::string& each) { return cim::same_name(each, wanted); });
      return make_item_(found == names_.end() ? wanted : *found);  // make_item_ throws for an unknown name
    });
  }
  STDMETHODIMP get_Count(LONG* count) override {
    return give(count, [&] { return static_cast<LONG>(names_.size()); });
  }

 private:
  const cim::Texts names_;
  const std::function<ComPtr<Member>(const std::string&)> make_item_;
};

}  // namespace clus::wmi
