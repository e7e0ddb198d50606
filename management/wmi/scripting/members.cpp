#include "wmi/scripting/members.hpp"

#include "wmi/scripting/object.hpp"

namespace clus::wmi {
namespace {

cim::Texts names_from(const std::function<HRESULT(SAFEARRAY**)>& get) {
  Variant names;
  check(get(&names.parray));
  names.vt = VT_ARRAY | VT_BSTR;
  return std::get<cim::Texts>(from_variant(names));
}

HRESULT no_schema_changes() { return unsupported("Changing a class or a qualifier"); }

class ScriptQualifier final : public Dual<ISWbemQualifier> {
 public:
  ScriptQualifier(IWbemQualifierSet& set, std::string name) : name_(std::move(name)) {
    check(set.Get(wide(name_).c_str(), 0, &value_, &flavor_));
  }

  STDMETHODIMP get_Value(VARIANT* value) override {
    return give(value, [&] { return dereferenced(value_); });
  }
  STDMETHODIMP get_Name(BSTR* name) override {
    return give(name, [&] { return new_bstr(name_); });
  }
  STDMETHODIMP get_IsLocal(VARIANT_BOOL* is) override { return give_flavor(is, WBEM_FLAVOR_MASK_ORIGIN, false); }
  STDMETHODIMP get_PropagatesToSubclass(VARIANT_BOOL* is) override {
    return give_flavor(is, WBEM_FLAVOR_FLAG_PROPAGATE_TO_DERIVED_CLASS, true);
  }
  STDMETHODIMP get_PropagatesToInstance(VARIANT_BOOL* is) override {
    return give_flavor(is, WBEM_FLAVOR_FLAG_PROPAGATE_TO_INSTANCE, true);
  }
  STDMETHODIMP get_IsOverridable(VARIANT_BOOL* is) override {
    return give_flavor(is, WBEM_FLAVOR_NOT_OVERRIDABLE, false);
  }
  STDMETHODIMP get_IsAmended(VARIANT_BOOL* is) override { return give_flavor(is, WBEM_FLAVOR_AMENDED, true); }
  STDMETHODIMP put_Value(VARIANT*) override { return no_schema_changes(); }
  STDMETHODIMP put_PropagatesToSubclass(VARIANT_BOOL) override { return no_schema_changes(); }
  STDMETHODIMP put_PropagatesToInstance(VARIANT_BOOL) override { return no_schema_changes(); }
  STDMETHODIMP put_IsOverridable(VARIANT_BOOL) override { return no_schema_changes(); }

 private:
  HRESULT give_flavor(VARIANT_BOOL* is, LONG bits, bool if_set) const {
    return give(is, [&] { return script_bool(((flavor_ & bits) != 0) == if_set); });
  }

  const std::string name_;
  Variant value_;
  LONG flavor_ = 0;
};

struct ScriptQualifiers final : Collection<ISWbemQualifierSet, ISWbemQualifier> {
  using Collection::Collection;
  STDMETHODIMP Add(BSTR, VARIANT*, VARIANT_BOOL, VARIANT_BOOL, VARIANT_BOOL, LONG, ISWbemQualifier**) override {
    return no_schema_changes();
  }
  STDMETHODIMP Remove(BSTR, LONG) override { return no_schema_changes(); }
};

class ScriptProperty final : public Dual<ISWbemProperty> {
 public:
  ScriptProperty(Scripted holder, std::string name) : holder_(std::move(holder)), name_(std::move(name)) {
    check(holder_.object->Get(wide(name_).c_str(), 0, nullptr, &type_, &flavor_));
  }

  STDMETHODIMP get_Value(VARIANT* value) override {
    return give(value, [&] { return holder_.get(name_); });
  }
  STDMETHODIMP put_Value(VARIANT* value) override {
    return guard([&] { holder_.put(name_, value ? *value : VARIANT{}); });
  }
  STDMETHODIMP get_Name(BSTR* name) override {
    return give(name, [&] { return new_bstr(name_); });
  }
  STDMETHODIMP get_IsLocal(VARIANT_BOOL* is) override {
    return give(is, [&] { return script_bool(flavor_ == WBEM_FLAVOR_ORIGIN_LOCAL); });
  }
  STDMETHODIMP get_Origin(BSTR* origin) override {
    return guard([&] { return holder_.object->GetPropertyOrigin(wide(name_).c_str(), origin); });
  }
  STDMETHODIMP get_CIMType(WbemCimtypeEnum* of) override {
    return give(of, [&] { return static_cast<WbemCimtypeEnum>(type_ & ~CIM_FLAG_ARRAY); });
  }
  STDMETHODIMP get_IsArray(VARIANT_BOOL* is) override {
    return give(is, [&] { return script_bool((type_ & CIM_FLAG_ARRAY) != 0); });
  }
  STDMETHODIMP get_Qualifiers_(ISWbemQualifierSet** set) override {
    return give(set, [&] {
      return make_qualifier_set(
          [&](auto** found) { return holder_.object->GetPropertyQualifierSet(wide(name_).c_str(), found); });
    });
  }

 private:
  const Scripted holder_;
  const std::string name_;
  CIMTYPE type_ = 0;
  LONG flavor_ = 0;
};

struct ScriptProperties final : Collection<ISWbemPropertySet, ISWbemProperty> {
  using Collection::Collection;
  STDMETHODIMP Add(BSTR, WbemCimtypeEnum, VARIANT_BOOL, LONG, ISWbemProperty**) override { return no_schema_changes(); }
  STDMETHODIMP Remove(BSTR, LONG) override { return no_schema_changes(); }

  // Adds support for the assignment Properties_("Name") = value, which the type library does not declare.
  STDMETHODIMP Invoke(DISPID id, REFIID iid, LCID locale, WORD flags, DISPPARAMS* arguments, VARIANT* result,
                      EXCEPINFO* error, UINT* wrong) override {
    if (id != DISPID_VALUE || (flags & DISPATCH_PROPERTYPUT) == 0 || arguments == nullptr || arguments->cArgs != 2)
      return Collection::Invoke(id, iid, locale, flags, arguments, result, error, wrong);
    const HRESULT code = guard([&] {
      ComPtr<ISWbemProperty> property;
      check(Item(Bstr(dereferenced(arguments->rgvarg[1]).text()).value, 0, property.GetAddressOf()));
      return property->put_Value(arguments->rgvarg);
    });
    return raise_if_failed(code, error);
  }
};

class ScriptMethod final : public Dual<ISWbemMethod> {
 public:
  ScriptMethod(Scripted its_class, const std::string& name) : class_(std::move(its_class)), name_(wide(name)) {
    check(class_.object->GetMethod(name_.c_str(), 0, input_.GetAddressOf(), output_.GetAddressOf()));
  }

  STDMETHODIMP get_Name(BSTR* name) override {
    return give(name, [&] { return SysAllocString(name_.c_str()); });
  }
  STDMETHODIMP get_Origin(BSTR* origin) override { return class_.object->GetMethodOrigin(name_.c_str(), origin); }
  STDMETHODIMP get_InParameters(ISWbemObject** input) override {
    return give(input, [&] { return make_script_object(class_.session, input_); });
  }
  STDMETHODIMP get_OutParameters(ISWbemObject** output) override {
    return give(output, [&] { return make_script_object(class_.session, output_); });
  }
  STDMETHODIMP get_Qualifiers_(ISWbemQualifierSet** set) override {
    return give(set, [&] {
      return make_qualifier_set(
          [&](auto** found) { return class_.object->GetMethodQualifierSet(name_.c_str(), found); });
    });
  }

 private:
  const Scripted class_;
  const std::wstring name_;
  ComPtr<IWbemClassObject> input_, output_;
};

// Converts a JScript array, which is an object with the members "length", "0", "1" and so on, to a SAFEARRAY.
Variant items_of_jscript_array(IDispatch& array) {
  wchar_t length[] = L"length";
  DISPID id = 0;
  if (LPOLESTR name = length; FAILED(array.GetIDsOfNames(IID_NULL, &name, 1, LOCALE_NEUTRAL, &id)))
    throw ComError{WBEM_E_TYPE_MISMATCH};
  for (std::vector<Variant> items;;) {
    std::wstring index = std::to_wstring(items.size());
    if (LPOLESTR name = index.data(); FAILED(array.GetIDsOfNames(IID_NULL, &name, 1, LOCALE_NEUTRAL, &id)))
      return array_of(VT_VARIANT, std::move(items));
    DISPPARAMS none{};
    check(array.Invoke(id, IID_NULL, LOCALE_NEUTRAL, DISPATCH_PROPERTYGET, &none, &items.emplace_back(), nullptr,
                       nullptr));
  }
}

}  // namespace

Variant property_of(IWbemClassObject& object, const std::string& name) {
  Variant value;
  check(object.Get(wide(name).c_str(), 0, &value, nullptr, nullptr));
  return value;
}

cim::Texts property_names(IWbemClassObject& object, LONG flags) {
  return names_from([&](SAFEARRAY** names) { return object.GetNames(nullptr, flags, nullptr, names); });
}

Variant Scripted::get(const std::string& property) const {
  Variant value = property_of(*object.Get(), property);
  if (value.vt == (VT_ARRAY | VT_UNKNOWN)) {
    std::vector<Variant> items;
    for (const Variant& each : items_of(value)) {
      Variant& item = items.emplace_back();
      item.pdispVal = make_script_object(session, query<IWbemClassObject>(each.punkVal)).Detach();
      item.vt = VT_DISPATCH;
    }
    return array_of(VT_VARIANT, std::move(items));
  }
  if ((value.vt & VT_ARRAY) != 0) return array_of(VT_VARIANT, items_of(value));
  if (value.vt != VT_UNKNOWN) return value;
  const auto inner = query<IWbemClassObject>(value.punkVal);
  const auto store = [holder = *this, property, kept = std::make_shared<Variant>(std::move(value))] {
    holder.put(property, *kept);
  };
  Variant shown;
  shown.pdispVal = make_script_object(session, inner, store).Detach();
  shown.vt = VT_DISPATCH;
  return shown;
}

void Scripted::put(const std::string& property, const VARIANT& value) const {
  Variant plain = dereferenced(value);
  if (plain.vt == VT_DISPATCH && plain.pdispVal != nullptr) {
    if (!query<ISWbemObject>(plain.pdispVal)) return put(property, items_of_jscript_array(*plain.pdispVal));
    Variant inner;
    inner.punkVal = unwrap_script_object(plain.pdispVal).Detach();
    inner.vt = VT_UNKNOWN;
    return put(property, inner);
  }
  if (plain.vt == VT_I2) check(VariantChangeType(&plain, &plain, 0, VT_I4));  // VBScript passes small integers as VT_I2
  check(object->Put(wide(property).c_str(), 0, &plain, 0));
  if (after_change) after_change();
}

ComPtr<ISWbemPropertySet> make_property_set(const Scripted& holder, LONG flags) {
  return make<ScriptProperties>(property_names(*holder.object.Get(), flags),
                                [holder](const std::string& name) { return make<ScriptProperty>(holder, name); });
}

ComPtr<ISWbemMethodSet> make_method_set(const Scripted& its_class) {
  cim::Texts names;
  for (HRESULT code = its_class.object->BeginMethodEnumeration(0); code == S_OK;)
    if (Bstr name; (code = its_class.object->NextMethod(0, &name.value, nullptr, nullptr)) == S_OK)
      names.push_back(narrow(name.value));
  return make<Collection<ISWbemMethodSet, ISWbemMethod>>(
      names, [its_class](const std::string& name) { return make<ScriptMethod>(its_class, name); });
}

ComPtr<ISWbemQualifierSet> make_qualifier_set(const std::function<HRESULT(IWbemQualifierSet**)>& get) {
  ComPtr<IWbemQualifierSet> set;
  check(get(set.GetAddressOf()));
  return make<ScriptQualifiers>(names_from([&](SAFEARRAY** names) { return set->GetNames(0, names); }),
                                [set](const std::string& name) { return make<ScriptQualifier>(*set.Get(), name); });
}

}  // namespace clus::wmi
