#include "wmi/com/class_object.hpp"

#include "cim/metadata.hpp"
#include "wmi/com/arguments.hpp"
#include "wmi/com/variant.hpp"

namespace clus::wmi {
namespace {

// A private interface ID that distinguishes this library's IWbemClassObjects from the system's.
constexpr IID kOwnClassObject{0x6F1D5A52, 0x3C0B, 0x4E7A, {0x9B, 0x41, 0x52, 0xD8, 0x0C, 0x77, 0xA1, 0xE3}};

// The position of a BeginEnumeration/Next/EndEnumeration loop over property, method or qualifier names.
class NameCursor {
 public:
  HRESULT reset(std::optional<cim::Texts> names) {
    const std::lock_guard lock(mutex_);
    names_ = std::move(names);
    next_ = 0;
    return S_OK;
  }

  HRESULT next(BSTR* name, const std::function<HRESULT(LPCWSTR)>& get) {
    return guard([&]() -> HRESULT {
      const std::lock_guard lock(mutex_);
      if (!names_) return WBEM_E_UNEXPECTED;
      if (next_ == names_->size()) return WBEM_S_NO_MORE_DATA;
      const std::string& found = (*names_)[next_++];
      check(get(wide(found).c_str()));
      if (name) *name = new_bstr(found);
      return S_OK;
    });
  }

 private:
  std::mutex mutex_;
  std::optional<cim::Texts> names_;
  std::size_t next_ = 0;
};

const cim::Value* find_qualifier(const cim::NamedValues& qualifiers, LPCWSTR name) {
  for (const auto& [known, value] : qualifiers)
    if (cim::same_name(known, narrow(name))) return &value;
  return nullptr;
}

class QualifierSet final : public Unknown<IWbemQualifierSet> {
 public:
  explicit QualifierSet(cim::NamedValues qualifiers) : qualifiers_(std::move(qualifiers)) {}

  STDMETHODIMP Get(LPCWSTR name, LONG, VARIANT* value, LONG* flavor) override {
    return guard([&]() -> HRESULT {
      const cim::Value* const found = find_qualifier(qualifiers_, name);
      if (found == nullptr) return WBEM_E_NOT_FOUND;
      if (value) *value = to_variant(*found, cim::type_of_qualifier(*found)).Detach();
      if (flavor) *flavor = WBEM_FLAVOR_FLAG_PROPAGATE_TO_INSTANCE | WBEM_FLAVOR_FLAG_PROPAGATE_TO_DERIVED_CLASS;
      return S_OK;
    });
  }

  STDMETHODIMP GetNames(LONG, SAFEARRAY** all) override {
    return give(all, [&] { return new_name_array(names()); });
  }
  STDMETHODIMP BeginEnumeration(LONG) override {
    return guard([&] { return cursor_.reset(names()); });
  }
  STDMETHODIMP Next(LONG, BSTR* name, VARIANT* value, LONG* flavor) override {
    return cursor_.next(name, [&](LPCWSTR found) { return Get(found, 0, value, flavor); });
  }
  STDMETHODIMP EndEnumeration() override { return cursor_.reset({}); }
  STDMETHODIMP Put(LPCWSTR, VARIANT*, LONG) override { return unsupported("IWbemQualifierSet::Put"); }
  STDMETHODIMP Delete(LPCWSTR) override { return unsupported("IWbemQualifierSet::Delete"); }

 private:
  cim::Texts names() const {
    cim::Texts all;
    for (const auto& each : qualifiers_) all.push_back(each.first);
    return all;
  }

  const cim::NamedValues qualifiers_;
  NameCursor cursor_;
};

class ClassObject final : public Unknown<IWbemClassObject> {
 public:
  explicit ClassObject(cim::Instance instance) : instance_(std::move(instance)) {}

  // Returns the object's current values, and the changes for PutInstance to save. A common property that was assigned
  // its old value counts as changed too, because the cluster's value may differ by now.
  Contents contents() {
    const std::lock_guard lock(mutex_);
    Contents all{instance_, stored_ ? cim::changes_of(*stored_, instance_) : cim::NamedValues()};
    for (const std::size_t i : assigned_)
      if (type().members[i].origin == cim::Origin::Common && cim::same_value(stored_->values[i], instance_.values[i]))
        all.changes.emplace_back(type().members[i].name, instance_.values[i]);
    return all;
  }

  void mark_as_stored() {
    const std::lock_guard lock(mutex_);
    stored_.reset();
    assigned_.clear();
  }

  STDMETHODIMP Get(LPCWSTR wide_name, LONG flags, VARIANT* value, CIMTYPE* cim_type, LONG* flavor) override {
    return guard([&]() -> HRESULT {
      check_flags("IWbemClassObject::Get", flags, 0);
      const std::string name = narrow(wide_name);
      const bool is_system = cim::system_class()->find(name).has_value();
      const cim::Class& holder = is_system ? *cim::system_class() : type();
      const auto index = holder.find(name);
      if (!index) return WBEM_E_NOT_FOUND;
      const cim::Type of = holder.members[*index].type;
      const std::lock_guard lock(mutex_);
      if (value)
        *value = to_variant(is_system ? cim::system_properties(instance_).values[*index] : instance_.values[*index], of)
                     .Detach();
      if (cim_type) *cim_type = cim_type_of(of);
      if (flavor) *flavor = is_system ? WBEM_FLAVOR_ORIGIN_SYSTEM : WBEM_FLAVOR_ORIGIN_LOCAL;
      return S_OK;
    });
  }

  STDMETHODIMP Put(LPCWSTR name, LONG flags, VARIANT* value, CIMTYPE) override {
    return guard([&] {
      check_flags("IWbemClassObject::Put", flags, 0);
      if (const auto index = type().find(narrow(name)); index && value)
        check_variant_type(type().members[*index], value->vt);
      cim::Value given = value ? from_variant(*value) : cim::Value();
      const std::lock_guard lock(mutex_);
      if (!stored_) stored_ = instance_;
      instance_.set(narrow(name), std::move(given));
      assigned_.insert(type().index_of(narrow(name)));
    });
  }

  STDMETHODIMP GetNames(LPCWSTR qualifier, LONG flags, VARIANT* value, SAFEARRAY** all) override {
    return give(all, [&] { return new_name_array(names(flags, qualifier, value)); });
  }
  STDMETHODIMP BeginEnumeration(LONG flags) override {
    return guard([&] { return properties_.reset(names(flags, nullptr, nullptr)); });
  }
  STDMETHODIMP Next(LONG, BSTR* name, VARIANT* value, CIMTYPE* cim_type, LONG* flavor) override {
    return properties_.next(name, [&](LPCWSTR found) { return Get(found, 0, value, cim_type, flavor); });
  }
  STDMETHODIMP EndEnumeration() override { return properties_.reset({}); }

  STDMETHODIMP GetQualifierSet(IWbemQualifierSet** set) override {
    return give(set, [&] { return make<QualifierSet>(cim::qualifiers_of(type())); });
  }
  STDMETHODIMP GetPropertyQualifierSet(LPCWSTR name, IWbemQualifierSet** set) override {
    return give(set, [&] {
      check(Get(name, 0, nullptr, nullptr, nullptr));
      const auto index = type().find(narrow(name));
      if (!index) throw ComError{WBEM_E_SYSTEM_PROPERTY};
      return make<QualifierSet>(cim::qualifiers_of(type().members[*index]));
    });
  }
  STDMETHODIMP GetPropertyOrigin(LPCWSTR name, BSTR* origin) override {
    return give(origin, [&] {
      check(Get(name, 0, nullptr, nullptr, nullptr));
      return new_bstr(type().find(narrow(name)) ? type().name : cim::system_class()->name);
    });
  }

  STDMETHODIMP Clone(IWbemClassObject** copy) override {
    const std::lock_guard lock(mutex_);
    return give(copy, [&] {
      auto made = make<ClassObject>(instance_);
      made->stored_ = stored_;
      made->assigned_ = assigned_;
      return made;
    });
  }
  STDMETHODIMP SpawnInstance(LONG, IWbemClassObject** made) override {
    return give(made, [&] { return make<ClassObject>(cim::Instance(instance_.type)); });
  }
  STDMETHODIMP GetObjectText(LONG, BSTR* text) override {
    return give(text, [&] { return new_bstr(cim::mof_text(contents().now)); });
  }
  STDMETHODIMP CompareTo(LONG, IWbemClassObject* other) override {
    if (!query<IUnknown>(other, kOwnClassObject)) return WBEM_S_DIFFERENT;
    return guard(
        [&] { return cim::same_values(contents().now, contents_of(other).now) ? WBEM_S_SAME : WBEM_S_DIFFERENT; });
  }
  STDMETHODIMP InheritsFrom(LPCWSTR ancestor) override {
    return guard([&] { return type().is_a(narrow(ancestor)) ? S_OK : S_FALSE; });
  }

  STDMETHODIMP GetMethod(LPCWSTR name, LONG, IWbemClassObject** input, IWbemClassObject** output) override {
    return guard([&] {
      const cim::Method& found = method(name);
      for (const auto& [signature, parameters] : {std::pair(input, found.input), std::pair(output, found.output)})
        if (signature)
          *signature = parameters->members.empty() ? nullptr : make_class_object(cim::describe(parameters)).Detach();
    });
  }
  STDMETHODIMP BeginMethodEnumeration(LONG) override {
    if (!instance_.is_class) return WBEM_E_ILLEGAL_OPERATION;
    return guard([&] {
      cim::Texts all;
      for (const cim::Method& each : type().methods) all.push_back(each.name);
      return methods_.reset(all);
    });
  }
  STDMETHODIMP NextMethod(LONG, BSTR* name, IWbemClassObject** input, IWbemClassObject** output) override {
    return methods_.next(name, [&](LPCWSTR found) { return GetMethod(found, 0, input, output); });
  }
  STDMETHODIMP EndMethodEnumeration() override { return methods_.reset({}); }
  STDMETHODIMP GetMethodQualifierSet(LPCWSTR name, IWbemQualifierSet** set) override {
    return give(set, [&] { return make<QualifierSet>(cim::qualifiers_of(method(name))); });
  }
  STDMETHODIMP GetMethodOrigin(LPCWSTR name, BSTR* origin) override {
    return give(origin, [&] {
      method(name);
      return new_bstr(type().name);
    });
  }

  STDMETHODIMP Delete(LPCWSTR) override { return unsupported("IWbemClassObject::Delete"); }
  STDMETHODIMP SpawnDerivedClass(LONG, IWbemClassObject**) override {
    return unsupported("IWbemClassObject::SpawnDerivedClass");
  }
  STDMETHODIMP PutMethod(LPCWSTR, LONG, IWbemClassObject*, IWbemClassObject*) override {
    return unsupported("IWbemClassObject::PutMethod");
  }
  STDMETHODIMP DeleteMethod(LPCWSTR) override { return unsupported("IWbemClassObject::DeleteMethod"); }

 private:
  bool is_also(REFIID iid) const override { return iid == kOwnClassObject; }
  const cim::Class& type() const { return *instance_.type; }

  const cim::Method& method(LPCWSTR name) const {
    if (!instance_.is_class) throw ComError{WBEM_E_ILLEGAL_OPERATION};
    try {
      return type().method(narrow(name));
    } catch (const cim::Failure& failure) {
      if (failure.code() != cim::Code::InvalidMethod) throw;
      throw cim::Failure(cim::Code::NotFound, failure.what());
    }
  }

  static bool passes(const cim::Member& member, LONG flags, LPCWSTR qualifier, const VARIANT* value) {
    if ((flags & WBEM_FLAG_KEYS_ONLY) != 0 && !member.is_key()) return false;
    if ((flags & WBEM_FLAG_REFS_ONLY) != 0 && member.refers_to.empty()) return false;
    const LONG condition = flags & WBEM_MASK_PRIMARY_CONDITION;
    if (condition == WBEM_FLAG_ALWAYS) return true;
    const cim::NamedValues qualifiers = cim::qualifiers_of(member);
    const cim::Value* const found = find_qualifier(qualifiers, qualifier);
    if (condition == WBEM_FLAG_ONLY_IF_IDENTICAL) return found && value && *found == from_variant(*value);
    return (found != nullptr) == (condition == WBEM_FLAG_ONLY_IF_TRUE);
  }

  cim::Texts names(LONG flags, LPCWSTR qualifier, const VARIANT* value) const {
    cim::Texts found;
    const auto add = [&](const cim::Class& holder) {
      for (const cim::Member& each : holder.members)
        if (passes(each, flags, qualifier, value)) found.push_back(each.name);
    };
    const LONG origin = flags & WBEM_MASK_CONDITION_ORIGIN;
    if (origin == 0 || origin == WBEM_FLAG_SYSTEM_ONLY) add(*cim::system_class());
    if (origin != WBEM_FLAG_SYSTEM_ONLY && origin != WBEM_FLAG_PROPAGATED_ONLY) add(type());
    return found;
  }

  cim::Instance instance_;
  std::optional<cim::Instance> stored_;  // the instance before its first unsaved change; nullopt if there is none
  std::set<std::size_t> assigned_;
  NameCursor properties_, methods_;
};

ComPtr<ClassObject> own_object(IUnknown* object) {
  const auto found = query<IWbemClassObject>(object, kOwnClassObject);
  if (!found) throw cim::Failure(cim::Code::InvalidParameter, "The object is not one of root\\MSCluster.");
  return static_cast<ClassObject*>(found.Get());
}

}  // namespace

ComPtr<IWbemClassObject> make_class_object(cim::Instance instance) { return make<ClassObject>(std::move(instance)); }
Contents contents_of(IUnknown* object) { return own_object(object)->contents(); }
void mark_as_stored(IUnknown* object) { own_object(object)->mark_as_stored(); }

}  // namespace clus::wmi
