#include "wmi/scripting/session.hpp"

#include "cim/wql/path.hpp"
#include "wmi/scripting/object.hpp"

namespace clus::wmi {
namespace {

class ObjectSet final : public Dual<ISWbemObjectSet> {
 public:
  ObjectSet(SessionPtr session, ComPtr<IEnumWbemClassObject> list, LONG flags)
      : session_(std::move(session)), list_(std::move(list)), is_forward_only_((flags & wbemFlagForwardOnly) != 0) {}

  // Returns the enumerator for For Each. Reads the first result now, so that a failed query raises its error at once.
  STDMETHODIMP get__NewEnum(IUnknown** items) override {
    return give(items, [&] {
      at(0);
      return make_script_enumerator(
          [self = ComPtr<ObjectSet>(this)](std::size_t i) { return make_script_object(self->session_, self->at(i)); });
    });
  }

  STDMETHODIMP get_Count(LONG* count) override {
    if (is_forward_only_) return E_FAIL;
    return give(count, [&] {
      LONG found = 0;
      while (at(found)) ++found;
      return found;
    });
  }

  STDMETHODIMP Item(BSTR path, LONG, ISWbemObject** object) override {
    return give(object, [&] {
      const std::string wanted = cim::parse_path(narrow(path)).relative_path();
      for (std::size_t i = 0; const auto each = at(i); ++i)
        if (cim::same_name(property_of(*each.Get(), "__RELPATH").text(), wanted))
          return make_script_object(session_, each);
      throw ComError{WBEM_E_NOT_FOUND};
    });
  }

  STDMETHODIMP ItemIndex(LONG index, ISWbemObject** object) override {
    return give(object, [&] {
      if (index < 0 || !at(index)) throw ComError{WBEM_E_INVALID_PARAMETER};
      return make_script_object(session_, at(index));
    });
  }

  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return session_->get_security(security); }

 private:
  ComPtr<IWbemClassObject> at(std::size_t index) {
    const std::lock_guard lock(mutex_);
    for (ULONG returned = 0; read_.size() <= index;) {
      ComPtr<IWbemClassObject> next;
      check(list_->Next(static_cast<LONG>(WBEM_INFINITE), 1, next.GetAddressOf(), &returned));
      if (returned == 0) return nullptr;
      read_.push_back(next);
    }
    return read_[index];
  }

  const SessionPtr session_;
  const ComPtr<IEnumWbemClassObject> list_;
  const bool is_forward_only_;
  std::vector<ComPtr<IWbemClassObject>> read_;
};

class EventSource final : public Dual<ISWbemEventSource> {
 public:
  EventSource(SessionPtr session, ComPtr<IEnumWbemClassObject> list)
      : session_(std::move(session)), list_(std::move(list)) {}

  STDMETHODIMP NextEvent(LONG timeout_ms, ISWbemObject** event) override {
    constexpr auto kTimedOut = static_cast<HRESULT>(0x8004'3001);  // the scripting API's wbemErrTimedout
    return give(event, [&] {
      ComPtr<IWbemClassObject> next;
      ULONG returned = 0;
      check(list_->Next(timeout_ms, 1, next.GetAddressOf(), &returned));
      if (returned == 0) throw ComError{kTimedOut};
      return make_script_object(session_, next);
    });
  }

  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return session_->get_security(security); }

 private:
  const SessionPtr session_;
  const ComPtr<IEnumWbemClassObject> list_;
};

class ScriptServices final : public Dual<ISWbemServices> {
 public:
  explicit ScriptServices(SessionPtr session) : session_(std::move(session)) {}

  STDMETHODIMP Get(BSTR path, LONG, IDispatch*, ISWbemObject** object) override {
    return one(object, [&](auto** found) { return session_->services().GetObject(path, 0, nullptr, found, nullptr); });
  }
  STDMETHODIMP ExecMethod(BSTR path, BSTR method, IDispatch* input, LONG, IDispatch*, ISWbemObject** output) override {
    return one(output, [&](auto** found) {
      return session_->services().ExecMethod(path, method, 0, nullptr, unwrap_script_object(input).Get(), found,
                                             nullptr);
    });
  }
  STDMETHODIMP Delete(BSTR path, LONG, IDispatch*) override {
    return session_->services().DeleteInstance(path, 0, nullptr, nullptr);
  }

  STDMETHODIMP InstancesOf(BSTR name, LONG flags, IDispatch*, ISWbemObjectSet** set) override {
    return many(set, flags,
                [&](auto** list) { return session_->services().CreateInstanceEnum(name, flags, nullptr, list); });
  }
  STDMETHODIMP SubclassesOf(BSTR name, LONG flags, IDispatch*, ISWbemObjectSet** set) override {
    return many(set, flags,
                [&](auto** list) { return session_->services().CreateClassEnum(name, flags, nullptr, list); });
  }
  STDMETHODIMP ExecQuery(BSTR text, BSTR language, LONG flags, IDispatch*, ISWbemObjectSet** set) override {
    return many(set, flags, [&](auto** list) {
      return session_->services().ExecQuery(language, text, flags | WBEM_FLAG_ENSURE_LOCATABLE, nullptr, list);
    });
  }

  STDMETHODIMP AssociatorsOf(BSTR path, BSTR association, BSTR result_class, BSTR result_role, BSTR role,
                             VARIANT_BOOL classes_only, VARIANT_BOOL schema_only, BSTR association_qualifier,
                             BSTR qualifier, LONG flags, IDispatch*, ISWbemObjectSet** set) override {
    return traverse("ASSOCIATORS", path,
                    {{"AssocClass", association},
                     {"ResultClass", result_class},
                     {"ResultRole", result_role},
                     {"Role", role},
                     {"RequiredAssocQualifier", association_qualifier},
                     {"RequiredQualifier", qualifier}},
                    classes_only || schema_only, flags, set);
  }
  STDMETHODIMP ReferencesTo(BSTR path, BSTR result_class, BSTR role, VARIANT_BOOL classes_only,
                            VARIANT_BOOL schema_only, BSTR qualifier, LONG flags, IDispatch*,
                            ISWbemObjectSet** set) override {
    return traverse("REFERENCES", path,
                    {{"ResultClass", result_class}, {"Role", role}, {"RequiredQualifier", qualifier}},
                    classes_only || schema_only, flags, set);
  }

  STDMETHODIMP ExecNotificationQuery(BSTR text, BSTR language, LONG flags, IDispatch*,
                                     ISWbemEventSource** source) override {
    return give(source, [&] {
      ComPtr<IEnumWbemClassObject> list;
      check(session_->services().ExecNotificationQuery(language, text, flags, nullptr, list.GetAddressOf()));
      return make<EventSource>(session_, list);
    });
  }

  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return session_->get_security(security); }

  STDMETHODIMP GetAsync(IDispatch*, BSTR, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP DeleteAsync(IDispatch*, BSTR, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP InstancesOfAsync(IDispatch*, BSTR, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP SubclassesOfAsync(IDispatch*, BSTR, LONG, IDispatch*, IDispatch*) override { return no_async_calls(); }
  STDMETHODIMP ExecQueryAsync(IDispatch*, BSTR, BSTR, LONG, IDispatch*, IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP AssociatorsOfAsync(IDispatch*, BSTR, BSTR, BSTR, BSTR, BSTR, VARIANT_BOOL, VARIANT_BOOL, BSTR, BSTR,
                                  LONG, IDispatch*, IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP ReferencesToAsync(IDispatch*, BSTR, BSTR, BSTR, VARIANT_BOOL, VARIANT_BOOL, BSTR, LONG, IDispatch*,
                                 IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP ExecNotificationQueryAsync(IDispatch*, BSTR, BSTR, LONG, IDispatch*, IDispatch*) override {
    return no_async_calls();
  }
  STDMETHODIMP ExecMethodAsync(IDispatch*, BSTR, BSTR, IDispatch*, LONG, IDispatch*, IDispatch*) override {
    return no_async_calls();
  }

 private:
  HRESULT one(ISWbemObject** object, const std::function<HRESULT(IWbemClassObject**)>& call) {
    return give(object, [&] {
      ComPtr<IWbemClassObject> found;
      check(call(found.GetAddressOf()));
      return make_script_object(session_, found);
    });
  }

  HRESULT many(ISWbemObjectSet** set, LONG flags, const std::function<HRESULT(IEnumWbemClassObject**)>& call) {
    return give(set, [&] {
      ComPtr<IEnumWbemClassObject> list;
      check(call(list.GetAddressOf()));
      return make<ObjectSet>(session_, list, flags);
    });
  }

  HRESULT traverse(const char* statement, BSTR path, std::initializer_list<std::pair<const char*, BSTR>> clauses,
                   bool wants_classes, LONG flags, ISWbemObjectSet** set) {
    return guard([&] {
      std::string where = wants_classes ? " ClassDefsOnly" : "";
      for (const auto& [keyword, value] : clauses)
        if (value != nullptr && *value != 0) where += ' ' + (keyword + ('=' + narrow(value)));
      const Bstr text(statement + (" OF {" + narrow(path)) + (where.empty() ? "}" : "} WHERE") + where);
      return ExecQuery(text.value, Bstr("WQL").value, flags, nullptr, set);
    });
  }

  const SessionPtr session_;
};

}  // namespace

// Reads the authentication and impersonation levels from an SWbemSecurity. Reading a level that was never set fails, so
// errors are ignored, and that level keeps its default.
ScriptSecurity settings_in(ISWbemSecurity& security) {
  ScriptSecurity settings;
  security.get_AuthenticationLevel(&settings.level);
  security.get_ImpersonationLevel(&settings.impersonation);
  return settings;
}

IWbemServices& ScriptSession::services() {
  const std::lock_guard lock(mutex_);
  const ScriptSecurity now = security_ ? settings_in(*security_.Get()) : given_;
  CoSetProxyBlanket(services_.Get(), RPC_C_AUTHN_WINNT, 0, nullptr, now.level, now.impersonation, nullptr, 0);
  return *services_.Get();
}

HRESULT ScriptSession::get_security(ISWbemSecurity** security) {
  return give(security, [&] {
    const std::lock_guard lock(mutex_);
    if (security_) return security_;
    check(create_system_object<ISWbemLocator>(__uuidof(SWbemLocator))->get_Security_(security_.GetAddressOf()));
    if (given_.level != wbemAuthenticationLevelDefault) security_->put_AuthenticationLevel(given_.level);
    security_->put_ImpersonationLevel(given_.impersonation);
    return security_;
  });
}

ComPtr<ISWbemServices> make_script_services(SessionPtr session) { return make<ScriptServices>(std::move(session)); }

}  // namespace clus::wmi
