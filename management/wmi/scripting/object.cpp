#include "wmi/scripting/object.hpp"

#include "cim/xml.hpp"
#include "wmi/com/class_object.hpp"

namespace clus::wmi {
namespace {

constexpr IID kOwnScriptObject{0x0B7E92C4, 0x58A6, 0x4D13, {0x8E, 0x2F, 0xC9, 0x34, 0x6A, 0x1B, 0x70, 0x5D}};
constexpr DISPID kFirstMemberId = 0x0100'0000;

// Assigns DISPIDs to the names of WMI properties and methods. A name has the same DISPID in all objects, because
// clients cache DISPIDs.
class MemberIds {
 public:
  static MemberIds& all() {
    static auto* const ids = new MemberIds();
    return *ids;
  }

  DISPID id_of(const std::string& name) {
    const std::lock_guard lock(mutex_);
    const auto [found, is_new] = ids_.emplace(name, kFirstMemberId + static_cast<DISPID>(names_.size()));
    if (is_new) names_.push_back(name);
    return found->second;
  }

  std::string name_of(DISPID id) {
    const std::lock_guard lock(mutex_);
    return names_.at(id - kFirstMemberId);
  }

 private:
  std::mutex mutex_;
  std::map<std::string, DISPID> ids_;
  cim::Texts names_;
};

class ScriptObject final : public Dual<ISWbemObjectEx> {
 public:
  explicit ScriptObject(Scripted scripted) : it_(std::move(scripted)) {}

  Scripted it() {
    const std::lock_guard lock(mutex_);
    return it_;
  }

  STDMETHODIMP GetIDsOfNames(REFIID iid, LPOLESTR* names, UINT count, LCID locale, DISPID* ids) override {
    const HRESULT declared = Dual::GetIDsOfNames(iid, names, count, locale, ids);
    if (SUCCEEDED(declared) || count != 1) return declared;
    return guard([&] {
      if (!has_property(names[0]) && !is_extension(narrow(names[0])))
        if (const HRESULT code = its_class()->GetMethod(names[0], 0, nullptr, nullptr);
            FAILED(code) && code != HRESULT(WBEM_E_NOT_SUPPORTED))
          return declared;
      ids[0] = MemberIds::all().id_of(narrow(names[0]));
      return S_OK;
    });
  }

  STDMETHODIMP Invoke(DISPID id, REFIID iid, LCID locale, WORD flags, DISPPARAMS* arguments, VARIANT* result,
                      EXCEPINFO* error, UINT* wrong) override {
    if (id < kFirstMemberId || arguments == nullptr)
      return Dual::Invoke(id, iid, locale, flags, arguments, result, error, wrong);
    SetErrorInfo(0, nullptr);
    const HRESULT code = guard([&] {
      const std::string name = MemberIds::all().name_of(id);
      const std::span last_first(arguments->rgvarg, arguments->cArgs);
      if ((flags & (DISPATCH_PROPERTYPUT | DISPATCH_PROPERTYPUTREF)) != 0) {
        if (last_first.size() != 1) throw cim::not_supported("Assigning one item of an array");
        return it().put(name, last_first[0]);
      }
      Variant value = has_property(wide(name).c_str()) ? read(name, last_first)
                      : is_extension(name)             ? call_extension(name)
                                                       : call(name, last_first);
      if (result) *result = value.Detach();
    });
    return raise_if_failed(code, error);
  }

  STDMETHODIMP Put_(LONG flags, IDispatch*, ISWbemObjectPath** where) override {
    return give(where, [&] {
      check(
          it_.session->services().PutInstance(it().object.Get(), flags & ~wbemFlagReturnImmediately, nullptr, nullptr));
      return make_script_path(it());
    });
  }
  STDMETHODIMP Refresh_(LONG, IDispatch*) override {
    return guard([&] {
      ComPtr<IWbemClassObject> fresh;
      check(it_.session->services().GetObject(path().value, 0, nullptr, fresh.GetAddressOf(), nullptr));
      const std::lock_guard lock(mutex_);
      it_.object = fresh;
    });
  }

  STDMETHODIMP Delete_(LONG flags, IDispatch* context) override {
    return with_path(&ISWbemServices::Delete, flags, context);
  }
  STDMETHODIMP Instances_(LONG flags, IDispatch* context, ISWbemObjectSet** set) override {
    return with_path(&ISWbemServices::InstancesOf, flags, context, set);
  }
  STDMETHODIMP Subclasses_(LONG flags, IDispatch* context, ISWbemObjectSet** set) override {
    return with_path(&ISWbemServices::SubclassesOf, flags, context, set);
  }
  STDMETHODIMP Associators_(BSTR association, BSTR result_class, BSTR result_role, BSTR role, VARIANT_BOOL classes_only,
                            VARIANT_BOOL schema_only, BSTR association_qualifier, BSTR qualifier, LONG flags,
                            IDispatch* context, ISWbemObjectSet** set) override {
    return with_path(&ISWbemServices::AssociatorsOf, association, result_class, result_role, role, classes_only,
                     schema_only, association_qualifier, qualifier, flags, context, set);
  }
  STDMETHODIMP References_(BSTR result_class, BSTR role, VARIANT_BOOL classes_only, VARIANT_BOOL schema_only,
                           BSTR qualifier, LONG flags, IDispatch* context, ISWbemObjectSet** set) override {
    return with_path(&ISWbemServices::ReferencesTo, result_class, role, classes_only, schema_only, qualifier, flags,
                     context, set);
  }
  STDMETHODIMP ExecMethod_(BSTR method, IDispatch* input, LONG flags, IDispatch* context,
                           ISWbemObject** output) override {
    return with_path(&ISWbemServices::ExecMethod, method, input, flags, context, output);
  }

  STDMETHODIMP Clone_(ISWbemObject** copy) override {
    return derive(copy, [&](auto** made) { return it().object->Clone(made); });
  }
  STDMETHODIMP SpawnInstance_(LONG, ISWbemObject** instance) override {
    return derive(instance, [&](auto** made) { return it().object->SpawnInstance(0, made); });
  }
  STDMETHODIMP SpawnDerivedClass_(LONG, ISWbemObject** subclass) override {
    return derive(subclass, [&](auto** made) { return it().object->SpawnDerivedClass(0, made); });
  }
  STDMETHODIMP GetObjectText_(LONG, BSTR* text) override {
    return guard([&] { return it().object->GetObjectText(0, text); });
  }
  STDMETHODIMP CompareTo_(IDispatch* other, LONG flags, VARIANT_BOOL* is_same) override {
    return give(is_same, [&] {
      return script_bool(check(it().object->CompareTo(flags, unwrap_script_object(other).Get())) == WBEM_S_SAME);
    });
  }

  STDMETHODIMP get_Qualifiers_(ISWbemQualifierSet** set) override {
    return give(set,
                [&] { return make_qualifier_set([&](auto** found) { return it().object->GetQualifierSet(found); }); });
  }
  STDMETHODIMP get_Properties_(ISWbemPropertySet** set) override {
    return give(set, [&] { return make_property_set(it(), WBEM_FLAG_NONSYSTEM_ONLY); });
  }
  STDMETHODIMP get_SystemProperties_(ISWbemPropertySet** set) override {
    return give(set, [&] { return make_property_set(it(), WBEM_FLAG_SYSTEM_ONLY); });
  }
  STDMETHODIMP get_Methods_(ISWbemMethodSet** set) override {
    return give(set, [&] { return make_method_set({it_.session, its_class()}); });
  }
  STDMETHODIMP get_Derivation_(VARIANT* names) override {
    return give(names, [&] { return it().get("__DERIVATION"); });
  }
  STDMETHODIMP get_Path_(ISWbemObjectPath** where) override {
    return give(where, [&] { return make_script_path(it()); });
  }
  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return it_.session->get_security(security); }

  STDMETHODIMP GetText_(WbemObjectTextFormatEnum, LONG, IDispatch*, BSTR* text) override {
    return give(text, [&] { return new_bstr(cim::xml_text(contents_of(it().object.Get()).now)); });
  }

  STDMETHODIMP SetFromText_(BSTR, WbemObjectTextFormatEnum, LONG, IDispatch*) override {
    return unsupported("SetFromText_");
  }
  STDMETHODIMP PutAsync_(IDispatch*, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP DeleteAsync_(IDispatch*, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP InstancesAsync_(IDispatch*, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP SubclassesAsync_(IDispatch*, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP AssociatorsAsync_(IDispatch*, BSTR, BSTR, BSTR, BSTR, VARIANT_BOOL, VARIANT_BOOL, BSTR, BSTR, LONG,
                                 IDispatch*, IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP ReferencesAsync_(IDispatch*, BSTR, BSTR, VARIANT_BOOL, VARIANT_BOOL, BSTR, LONG, IDispatch*,
                                IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP ExecMethodAsync_(IDispatch*, BSTR, IDispatch*, LONG, IDispatch*, IDispatch*) override {
    return no_async_calls();
  }

 private:
  bool is_also(REFIID iid) const override {
    return iid == __uuidof(ISWbemObject) || iid == kOwnScriptObject || Dual::is_also(iid);
  }

  Bstr path() { return Bstr(it().get("__RELPATH").text()); }

  // Returns whether the object has the property `name`. System properties do not count, because scripts reach them only
  // through SystemProperties_.
  bool has_property(LPCWSTR name) {
    LONG flavor = 0;
    return SUCCEEDED(it().object->Get(name, 0, nullptr, nullptr, &flavor)) && flavor != WBEM_FLAVOR_ORIGIN_SYSTEM;
  }

  // Returns whether `name` is an ISWbemObjectEx member that must be dispatched by hand, because Wine's type library
  // lacks that interface.
  static bool is_extension(const std::string& name) {
    return cim::same_name(name, "Refresh_") || cim::same_name(name, "SystemProperties_") ||
           cim::same_name(name, "GetText_");
  }

  Variant call_extension(const std::string& name) {
    Variant result;
    if (cim::same_name(name, "SystemProperties_")) {
      result.pdispVal = make_property_set(it(), WBEM_FLAG_SYSTEM_ONLY).Detach();
      result.vt = VT_DISPATCH;
    } else if (cim::same_name(name, "GetText_")) {
      check(GetText_({}, 0, nullptr, &result.bstrVal));
      result.vt = VT_BSTR;
    } else {
      check(Refresh_(0, nullptr));
    }
    return result;
  }

  // Returns the class definition of this object. For an object of the system's WMI, returns the object itself.
  ComPtr<IWbemClassObject> its_class() {
    ComPtr<IWbemClassObject> found = it().object;
    guard([&] { found = make_class_object(cim::describe(contents_of(found.Get()).now.type)); });
    return found;
  }

  template <class Method, class... Arguments>
  HRESULT with_path(Method method, Arguments... arguments) {
    return guard([&] { return (make_script_services(it_.session).Get()->*method)(path().value, arguments...); });
  }

  HRESULT derive(ISWbemObject** object, const std::function<HRESULT(IWbemClassObject**)>& create) {
    return give(object, [&] {
      ComPtr<IWbemClassObject> made;
      check(create(made.GetAddressOf()));
      return make_script_object(it_.session, made);
    });
  }

  Variant read(const std::string& property, std::span<VARIANT> indexes) {
    Variant value = it().get(property), index;
    if (indexes.empty()) return value;
    if (indexes.size() > 1 || (value.vt & VT_ARRAY) == 0) throw ComError{DISP_E_TYPEMISMATCH};
    check(VariantChangeType(&index, indexes.data(), 0, VT_UI4));
    std::vector<Variant> items = items_of(value);
    if (index.ulVal >= items.size()) throw ComError{DISP_E_BADINDEX};
    return std::move(items[index.ulVal]);
  }

  // Calls a WMI method with positional arguments, and returns its ReturnValue. Output parameters are stored in the
  // variables that the script passed by reference.
  Variant call(const std::string& name, std::span<VARIANT> last_first) {
    const cim::ClassPtr of = contents_of(it().object.Get()).now.type;
    const cim::Method& method = of->method(name);
    if (last_first.size() > method.parameters.size()) throw ComError{DISP_E_BADPARAMCOUNT};
    const auto given = std::span(method.parameters).first(last_first.size());
    Scripted input{it_.session, make_class_object(cim::Instance(method.input))}, output{it_.session, nullptr};
    for (const cim::Member& each : given)
      if (each.is_in && !cim::is_ignored(each)) input.put(each.name, last_first.rbegin()[each.position]);
    check(it_.session->services().ExecMethod(path().value, Bstr(name).value, 0, nullptr, input.object.Get(),
                                             output.object.GetAddressOf(), nullptr));
    for (const cim::Member& each : given)
      if (each.is_out) store(output.get(each.name), last_first.rbegin()[each.position]);
    return method.output->find("ReturnValue") ? output.get("ReturnValue") : Variant();
  }

  static void store(Variant value, const VARIANT& variable) {
    if (variable.vt == (VT_BYREF | VT_VARIANT)) check(VariantCopy(variable.pvarVal, &value));
    if (variable.vt == (VT_BYREF | VT_BSTR) && value.vt == VT_BSTR) std::swap(*variable.pbstrVal, value.bstrVal);
    if ((variable.vt == (VT_BYREF | VT_I4) || variable.vt == (VT_BYREF | VT_UI4)) && value.vt == VT_I4)
      *variable.plVal = value.lVal;
  }

  Scripted it_;  // the wrapped WMI object; Refresh_ replaces `it_.object` under the mutex
};

}  // namespace

ComPtr<ISWbemObject> make_script_object(SessionPtr session, ComPtr<IWbemClassObject> object,
                                        std::function<void()> after_change) {
  if (!object) return nullptr;
  return make<ScriptObject>(Scripted{std::move(session), std::move(object), std::move(after_change)});
}

ComPtr<IWbemClassObject> unwrap_script_object(IDispatch* object) {
  if (object == nullptr) return nullptr;
  const auto own = query<ISWbemObjectEx>(object, kOwnScriptObject);
  if (!own) throw ComError{WBEM_E_TYPE_MISMATCH};
  return static_cast<ScriptObject*>(own.Get())->it().object;
}

}  // namespace clus::wmi
