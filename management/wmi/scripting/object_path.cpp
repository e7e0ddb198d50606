// Implements a read-only SWbemObjectPath for the Path_ property of an SWbemObject.
#include "wmi/scripting/object.hpp"

namespace clus::wmi {
namespace {

class ScriptKey final : public Dual<ISWbemNamedValue> {
 public:
  ScriptKey(const Scripted& holder, const std::string& name) : name_(name), value_(holder.get(name)) {}

  STDMETHODIMP get_Name(BSTR* name) override {
    return give(name, [&] { return new_bstr(name_); });
  }
  STDMETHODIMP get_Value(VARIANT* value) override {
    return give(value, [&] { return dereferenced(value_); });
  }
  STDMETHODIMP put_Value(VARIANT*) override { return WBEM_E_READ_ONLY; }

 private:
  const std::string name_;
  const Variant value_;
};

struct ScriptKeys final : Collection<ISWbemNamedValueSet, ISWbemNamedValue> {
  using Collection::Collection;
  STDMETHODIMP Add(BSTR, VARIANT*, LONG, ISWbemNamedValue**) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP Remove(BSTR, LONG) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP DeleteAll() override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP Clone(ISWbemNamedValueSet**) override { return unsupported("Path_.Keys.Clone"); }
};

class ScriptPath final : public Dual<ISWbemObjectPath> {
 public:
  explicit ScriptPath(Scripted holder) : holder_(std::move(holder)) {}

  STDMETHODIMP get_Path(BSTR* text) override { return give_property(text, "__PATH"); }
  STDMETHODIMP get_RelPath(BSTR* text) override { return give_property(text, "__RELPATH"); }
  STDMETHODIMP get_Server(BSTR* text) override { return give_property(text, "__SERVER"); }
  STDMETHODIMP get_Namespace(BSTR* text) override { return give_property(text, "__NAMESPACE"); }
  STDMETHODIMP get_Class(BSTR* text) override { return give_property(text, "__CLASS"); }
  STDMETHODIMP get_DisplayName(BSTR* text) override {
    return give_property(text, "__PATH", "WINMGMTS:{authenticationLevel=pktPrivacy,impersonationLevel=impersonate}!");
  }
  STDMETHODIMP get_ParentNamespace(BSTR* text) override {
    return give(text, [&] {
      return new_bstr(is_cluster_namespace(holder_.get("__NAMESPACE").text()) ? cim::kRootNamespace : "");
    });
  }
  STDMETHODIMP get_Locale(BSTR* text) override {
    return give(text, [] { return new_bstr(""); });
  }
  STDMETHODIMP get_Authority(BSTR* text) override {
    return give(text, [] { return new_bstr(""); });
  }
  STDMETHODIMP get_IsClass(VARIANT_BOOL* is) override {
    return give(is, [&] { return script_bool(is_class()); });
  }
  STDMETHODIMP get_IsSingleton(VARIANT_BOOL* is) override {
    return give(is, [&] { return script_bool(holder_.get("__RELPATH").text().ends_with('@')); });
  }
  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return holder_.session->get_security(security); }
  STDMETHODIMP get_Keys(ISWbemNamedValueSet** keys) override {
    return give(keys, [&] {
      return make<ScriptKeys>(is_class() ? cim::Texts() : property_names(*holder_.object.Get(), WBEM_FLAG_KEYS_ONLY),
                              [holder = holder_](const std::string& name) { return make<ScriptKey>(holder, name); });
    });
  }

  STDMETHODIMP put_Path(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_RelPath(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_Server(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_Namespace(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_DisplayName(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_Class(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_Locale(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP put_Authority(BSTR) override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP SetAsClass() override { return WBEM_E_READ_ONLY; }
  STDMETHODIMP SetAsSingleton() override { return WBEM_E_READ_ONLY; }

 private:
  bool is_class() const { return holder_.get("__GENUS").lVal == WBEM_GENUS_CLASS; }

  HRESULT give_property(BSTR* text, const char* property, const char* prefix = "") const {
    return give(text, [&] { return new_bstr(prefix + holder_.get(property).text()); });
  }

  const Scripted holder_;
};

}  // namespace

ComPtr<ISWbemObjectPath> make_script_path(Scripted holder) { return make<ScriptPath>(std::move(holder)); }

}  // namespace clus::wmi
