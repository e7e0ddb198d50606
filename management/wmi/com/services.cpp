#include "wmi/com/services.hpp"

#include "cim/wql/path.hpp"
#include "preload/host_access.hpp"
#include "wmi/com/arguments.hpp"
#include "wmi/com/class_object.hpp"
#include "wmi/com/results.hpp"
#include "wmi/com/variant.hpp"
#include "wmi/own_node.hpp"

namespace clus::wmi {
namespace {

// Implements IWbemServices for one namespace. If the system's WMI serves the namespace too, each call is forwarded
// there, unless it concerns a simulated object.
class Services final : public Proxy<IWbemServices> {
 public:
  Services(cim::Target target, ComPtr<IWbemServices> system, bool is_of_own_node)
      : target_(std::move(target)), is_of_own_node_(is_of_own_node) {
    system_ = std::move(system);
  }

  // Also exposes the system's IWbemRefreshingServices (MS-WMI 1.9), which refreshers of performance classes need.
  STDMETHODIMP QueryInterface(REFIID iid, void** object) override {
    constexpr IID kRefreshing{0x2C9273E0, 0x1DC3, 0x11D3, {0xB3, 0x64, 0, 0x10, 0x5A, 0x1F, 0x81, 0x77}};
    return system_ && iid == kRefreshing ? system_->QueryInterface(iid, object) : Proxy::QueryInterface(iid, object);
  }

  STDMETHODIMP OpenNamespace(BSTR name, LONG flags, IWbemContext* context, IWbemServices** opened,
                             IWbemCallResult** result) override {
    return guard([&] {
      const std::string below = target_.name_space + '\\' + narrow(name);
      const bool is_of_system = system_ && !is_cluster_namespace(below);
      if (is_of_system && !is_of_own_node_) return system_->OpenNamespace(name, flags, context, opened, result);
      const Outcome outcome = attempt([&] {
        if (!is_of_system) return Outcome{.services = connect_simulated(target_.host, below)};
        ComPtr<IWbemServices> theirs;
        check(system_->OpenNamespace(name, 0, context, theirs.GetAddressOf(), nullptr));
        return Outcome{.services = extend_system(target_.host, below, theirs)};
      });
      if (opened) *opened = ComPtr<IWbemServices>(outcome.services).Detach();
      return return_object(outcome, flags, nullptr, result);
    });
  }

  STDMETHODIMP GetObject(BSTR path, LONG flags, IWbemContext* context, IWbemClassObject** object,
                         IWbemCallResult** result) override {
    return guard([&] {
      check_own_flags("GetObject", flags, kGetFlags);
      return is_of_system(path) ? system_->GetObject(for_system(path).value, flags, context, object, result)
                                : return_object(get(path), flags, object, result);
    });
  }

  STDMETHODIMP GetObjectAsync(BSTR path, LONG flags, IWbemContext* context, IWbemObjectSink* sink) override {
    return guard([&] {
      check_own_flags("GetObjectAsync", flags, with_sink(kGetFlags));
      return is_of_system(path) ? system_->GetObjectAsync(for_system(path).value, flags, context, sink)
                                : return_to_sink(get(path), sink);
    });
  }

  STDMETHODIMP ExecQuery(BSTR language, BSTR text, LONG flags, IWbemContext* context,
                         IEnumWbemClassObject** list) override {
    return guard([&] {
      check_own_flags("ExecQuery", flags, kQueryFlags);
      return answer(narrow(language), narrow(text), flags, list,
                    [&](auto** theirs) { return system_->ExecQuery(language, text, flags, context, theirs); });
    });
  }

  STDMETHODIMP ExecQueryAsync(BSTR language, BSTR text, LONG flags, IWbemContext* context,
                              IWbemObjectSink* sink) override {
    return guard([&] {
      check_own_flags("ExecQueryAsync", flags, with_sink(kQueryFlags));
      return answer(narrow(language), narrow(text), flags, sink,
                    [&] { return system_->ExecQueryAsync(language, text, flags, context, sink); });
    });
  }

  STDMETHODIMP CreateInstanceEnum(BSTR name, LONG flags, IWbemContext* context, IEnumWbemClassObject** list) override {
    return guard([&] {
      check_own_flags("CreateInstanceEnum", flags, kInstanceListFlags);
      return answer("WQL", "SELECT * FROM " + narrow(name), flags, list,
                    [&](auto** theirs) { return system_->CreateInstanceEnum(name, flags, context, theirs); });
    });
  }

  STDMETHODIMP CreateInstanceEnumAsync(BSTR name, LONG flags, IWbemContext* context, IWbemObjectSink* sink) override {
    return guard([&] {
      check_own_flags("CreateInstanceEnumAsync", flags, with_sink(kInstanceListFlags));
      return answer("WQL", "SELECT * FROM " + narrow(name), flags, sink,
                    [&] { return system_->CreateInstanceEnumAsync(name, flags, context, sink); });
    });
  }

  STDMETHODIMP CreateClassEnum(BSTR name, LONG flags, IWbemContext* context, IEnumWbemClassObject** list) override {
    return guard([&] {
      check_own_flags("CreateClassEnum", flags, kClassListFlags);
      return system_ ? system_->CreateClassEnum(name, flags, context, list)
                     : return_list(subclasses_of(name, flags), flags, list);
    });
  }
  STDMETHODIMP CreateClassEnumAsync(BSTR name, LONG flags, IWbemContext* context, IWbemObjectSink* sink) override {
    return guard([&] {
      check_own_flags("CreateClassEnumAsync", flags, with_sink(kClassListFlags));
      return system_ ? system_->CreateClassEnumAsync(name, flags, context, sink)
                     : return_to_sink(subclasses_of(name, flags), sink);
    });
  }

  STDMETHODIMP PutInstance(IWbemClassObject* object, LONG flags, IWbemContext* context,
                           IWbemCallResult** result) override {
    return guard([&] {
      check_own_flags("PutInstance", flags, kPutFlags);
      return system_ ? change_system([&] { return system_->PutInstance(object, flags, context, result); })
                     : return_object(put(object, flags), flags, nullptr, result);
    });
  }
  STDMETHODIMP PutInstanceAsync(IWbemClassObject* object, LONG flags, IWbemContext* context,
                                IWbemObjectSink* sink) override {
    return guard([&] {
      check_own_flags("PutInstanceAsync", flags, with_sink(kPutFlags));
      return system_ ? change_system([&] { return system_->PutInstanceAsync(object, flags, context, sink); })
                     : return_to_sink(put(object, flags), sink);
    });
  }

  STDMETHODIMP ExecMethod(BSTR path, BSTR method, LONG flags, IWbemContext* context, IWbemClassObject* input,
                          IWbemClassObject** output, IWbemCallResult** result) override {
    const auto forward = [&] {
      return system_->ExecMethod(for_system(path).value, method, flags, context, input, output, result);
    };
    return guard([&] {
      check_own_flags("ExecMethod", flags, kMethodFlags);
      return is_of_system(path) ? change_system(forward, method)
                                : return_object(invoke(path, method, input), flags, output, result);
    });
  }
  STDMETHODIMP ExecMethodAsync(BSTR path, BSTR method, LONG flags, IWbemContext* context, IWbemClassObject* input,
                               IWbemObjectSink* sink) override {
    const auto forward = [&] {
      return system_->ExecMethodAsync(for_system(path).value, method, flags, context, input, sink);
    };
    return guard([&] {
      check_own_flags("ExecMethodAsync", flags, with_sink(kMethodFlags));
      return is_of_system(path) ? change_system(forward, method) : return_to_sink(invoke(path, method, input), sink);
    });
  }

  STDMETHODIMP ExecNotificationQuery(BSTR language, BSTR text, LONG flags, IWbemContext* context,
                                     IEnumWbemClassObject** list) override {
    if (system_) return system_->ExecNotificationQuery(language, text, flags, context, list);
    return give(list, [&] {
      check_own_flags("ExecNotificationQuery", flags, kEventFlags);
      if ((flags & WBEM_FLAG_RETURN_IMMEDIATELY) == 0 || (flags & WBEM_FLAG_FORWARD_ONLY) == 0)
        throw cim::Failure(cim::Code::InvalidParameter,
                           "An event query needs WBEM_FLAG_RETURN_IMMEDIATELY and WBEM_FLAG_FORWARD_ONLY.",
                           ERROR_INVALID_PARAMETER);
      return make_event_list(subscribe(language, text));
    });
  }
  STDMETHODIMP ExecNotificationQueryAsync(BSTR language, BSTR text, LONG flags, IWbemContext* context,
                                          IWbemObjectSink* sink) override {
    if (system_) return system_->ExecNotificationQueryAsync(language, text, flags, context, sink);
    if (sink == nullptr) return WBEM_E_INVALID_PARAMETER;
    return guard([&] {
      check_own_flags("ExecNotificationQueryAsync", flags, with_sink(kEventFlags));
      const std::shared_ptr subscription = subscribe(language, text);
      const std::lock_guard lock(mutex_);
      std::erase_if(subscriptions_, [](const auto& each) { return each.second.expired(); });
      subscriptions_.emplace(sink, subscription);
      send_events(subscription, sink);
    });
  }
  STDMETHODIMP CancelAsyncCall(IWbemObjectSink* sink) override {
    if (system_) return system_->CancelAsyncCall(sink);
    return guard([&] {
      const std::lock_guard lock(mutex_);
      while (const auto found = subscriptions_.extract(sink))
        if (const auto subscription = found.mapped().lock()) subscription->cancel();
    });
  }

  STDMETHODIMP QueryObjectSink(LONG flags, IWbemObjectSink** sink) override {
    return system_ ? system_->QueryObjectSink(flags, sink) : unsupported("QueryObjectSink");
  }
  STDMETHODIMP PutClass(IWbemClassObject* object, LONG flags, IWbemContext* context,
                        IWbemCallResult** result) override {
    return system_ ? change_system([&] { return system_->PutClass(object, flags, context, result); })
                   : unsupported("PutClass");
  }
  STDMETHODIMP PutClassAsync(IWbemClassObject* object, LONG flags, IWbemContext* context,
                             IWbemObjectSink* sink) override {
    return system_ ? change_system([&] { return system_->PutClassAsync(object, flags, context, sink); })
                   : unsupported("PutClassAsync");
  }
  STDMETHODIMP DeleteClass(BSTR name, LONG flags, IWbemContext* context, IWbemCallResult** result) override {
    return system_ ? change_system([&] { return system_->DeleteClass(name, flags, context, result); })
                   : unsupported("DeleteClass");
  }
  STDMETHODIMP DeleteClassAsync(BSTR name, LONG flags, IWbemContext* context, IWbemObjectSink* sink) override {
    return system_ ? change_system([&] { return system_->DeleteClassAsync(name, flags, context, sink); })
                   : unsupported("DeleteClassAsync");
  }
  STDMETHODIMP DeleteInstance(BSTR path, LONG flags, IWbemContext* context, IWbemCallResult** result) override {
    const auto forward = [&] { return system_->DeleteInstance(for_system(path).value, flags, context, result); };
    return guard([&] { return is_of_system(path) ? change_system(forward) : unsupported("DeleteInstance"); });
  }
  STDMETHODIMP DeleteInstanceAsync(BSTR path, LONG flags, IWbemContext* context, IWbemObjectSink* sink) override {
    const auto forward = [&] { return system_->DeleteInstanceAsync(for_system(path).value, flags, context, sink); };
    return guard([&] { return is_of_system(path) ? change_system(forward) : unsupported("DeleteInstanceAsync"); });
  }

 private:
  // Validates the flags of an IWbemServices method, unless the system's WMI serves this namespace and validates them.
  void check_own_flags(const char* method, LONG flags, LONG allowed) const {
    if (!system_) check_flags(method, flags, allowed);
  }

  bool has_facts_of_node() const { return is_of_own_node_ && target_.name_space == cim::kComputerNamespace; }

  bool is_of_system(BSTR path) const {
    if (!system_) return false;
    if (has_facts_of_node()) return !own_node::has_object(narrow(path));
    return target_.name_space != cim::kRootNamespace || !mentions(path);
  }

  // Prepares an object path for the system's WMI. If the path names the program's simulated node, which the system does
  // not know, removes the server and namespace.
  static Bstr for_system(BSTR path) {
    const std::string text = narrow(path);
    return Bstr(is_own_node(cim::Location(text).host) ? text.substr(text.find(':') + 1) : text);
  }

  template <class Call>
  HRESULT change_system(const Call& call, BSTR method = nullptr) const {
    return guard([&] {
      if (is_of_own_node_) protect_host(target_.host, narrow(method));
      return call();
    });
  }

  bool is_only_ours(const std::string& query) const {
    if (has_facts_of_node()) return own_node::has_query(query);
    return !system_ || mentions(wide(query).c_str(), L"MSCluster:");
  }

  // Runs a query in the namespace `root` against our only object there, the __NAMESPACE instance MSCluster. Returns
  // nothing in other namespaces. Callers append the results of the system's WMI.
  Outcome our_namespaces(const std::string& language, const std::string& query, LONG flags) const {
    return target_.name_space == cim::kRootNamespace ? run(language, query, flags) : Outcome();
  }

  HRESULT answer(const std::string& language, const std::string& query, LONG flags, IEnumWbemClassObject** list,
                 const std::function<HRESULT(IEnumWbemClassObject**)>& ask_system) const {
    if (is_only_ours(query)) return return_list(run(language, query, flags), flags, list);
    Outcome ours = our_namespaces(language, query, flags);
    if (ours.objects.empty()) return ask_system(list);
    if (ComPtr<IEnumWbemClassObject> theirs; SUCCEEDED(ask_system(theirs.GetAddressOf())))
      guard([&] { std::ranges::copy(read_list(*theirs.Get()).objects, std::back_inserter(ours.objects)); });
    return return_list(std::move(ours), flags, list);
  }

  HRESULT answer(const std::string& language, const std::string& query, LONG flags, IWbemObjectSink* sink,
                 const std::function<HRESULT()>& ask_system) const {
    if (is_only_ours(query) || sink == nullptr) return return_to_sink(run(language, query, flags), sink);
    for (const auto& each : our_namespaces(language, query, flags).objects) indicate(*sink, each);
    return ask_system();
  }

  // Checks the client's authentication and impersonation levels, and returns this connection's computer and namespace.
  // Source: MS-WMI 2.2.30.3; Microsoft, "Setting the Default Process Security Level Using C++".
  const cim::Target& secured() const {
    const auto denied = [](const char* why) { return cim::Failure(cim::Code::AccessDenied, why, ERROR_ACCESS_DENIED); };
    if (level_ < RPC_C_AUTHN_LEVEL_PKT_PRIVACY && target_.name_space == cim::kNamespace &&
        !cim::is_local(target_.host) && !is_own_node(target_.host))
      throw denied(
          "root\\MSCluster of another computer requires encryption. Use the authentication level PacketPrivacy.");
    if (impersonation_ < RPC_C_IMP_LEVEL_IMPERSONATE)
      throw denied("The provider cannot impersonate the client. Use the impersonation level Impersonate.");
    return target_;
  }

  // Implements GetObject. As in WMI, the path of an unknown class yields WBEM_E_NOT_FOUND, not WBEM_E_INVALID_CLASS.
  Outcome get(BSTR path) const {
    return attempt([&] {
      const std::string text = narrow(path);
      if (text.empty()) throw cim::not_supported("Creating a class");
      try {
        const cim::Instance parsed = cim::parse_path(text);
        if (parsed.type->name_space() != target_.name_space) throw ComError{WBEM_E_NOT_FOUND};
        return outcome_of({{has_facts_of_node() ? own_node::get_object(parsed) : cim::get_object(secured(), parsed)}});
      } catch (const cim::Failure& failure) {
        if (failure.code() != cim::Code::InvalidClass || text.find('=') != text.npos) throw;
        throw cim::Failure(cim::Code::NotFound, failure.what());
      }
    });
  }

  Outcome run(const std::string& language, const std::string& text, LONG flags) const {
    return attempt([&] {
      if ((flags & WBEM_FLAG_PROTOTYPE) != 0) throw cim::not_supported("WBEM_FLAG_PROTOTYPE");
      cim::require_wql(language);
      if (has_facts_of_node()) return outcome_of(own_node::run_query(text, cim::Unselected::Absent));
      const cim::Query query = cim::parse_query(text);
      const auto* const selection = std::get_if<cim::Selection>(&query);
      const bool omits_keys =
          selection && !selection->unnamed_keys.empty() && (flags & WBEM_FLAG_ENSURE_LOCATABLE) == 0;
      return outcome_of(
          cim::run_query(secured(), query, omits_keys ? cim::Unselected::AbsentEvenIfKey : cim::Unselected::Absent));
    });
  }

  Outcome subclasses_of(BSTR name, LONG flags) const {
    return attempt([&] {
      return outcome_of(cim::run_query(secured(), cim::subclasses_of(narrow(name), (flags & WBEM_FLAG_SHALLOW) == 0)));
    });
  }

  Outcome put(IWbemClassObject* object, LONG flags) const {
    return attempt([&] {
      if ((flags & WBEM_FLAG_CREATE_ONLY) != 0) throw cim::not_supported("Creating an instance");
      const auto [instance, changes] = contents_of(object);
      cim::modify_instance(secured(), instance, changes);
      mark_as_stored(object);
      return Outcome{.path = instance.relative_path()};
    });
  }

  Outcome invoke(BSTR path, BSTR method, IWbemClassObject* input) const {
    return attempt([&] {
      const cim::Instance object = cim::parse_path(narrow(path));
      // Ignore `input` for Win32_Service on the program's own node: the system's WMI created that object, so
      // contents_of() would reject it. The simulated service methods take no arguments anyway.
      const bool is_input_of_host = has_facts_of_node() && object.type->name == "Win32_Service";
      const cim::NamedValues arguments = input && !is_input_of_host ? contents_of(input).changes : cim::NamedValues();
      const cim::Instance output = cim::invoke_method(secured(), object, narrow(method), arguments);
      return output.values.empty() ? Outcome() : outcome_of({{output}});
    });
  }

  std::unique_ptr<cim::Subscription> subscribe(BSTR language, BSTR text) const {
    cim::require_wql(narrow(language));
    return std::make_unique<cim::Subscription>(secured(), narrow(text));
  }

  const cim::Target target_;
  const bool is_of_own_node_;  // true if the program runs as a simulated node, and `system_` connects to that node
  std::multimap<IWbemObjectSink*, std::weak_ptr<cim::Subscription>> subscriptions_;
};

}  // namespace

ComPtr<IWbemServices> connect_simulated(const std::string& host, const std::string& name_space) {
  if (!is_cluster_namespace(name_space)) cim::reach_computer(host);
  const cim::Target target = simulated_target(host, name_space);
  if (is_cluster_namespace(name_space)) cim::require_namespace(target);
  return make<Services>(target, nullptr, false);
}

ComPtr<IWbemServices> extend_system(const std::string& host, const std::string& name_space,
                                    ComPtr<IWbemServices> system) {
  const bool is_own = computer_named(host) == Computer::OwnNode;
  if (cim::is_namespace(name_space, cim::kRootNamespace) ||
      (is_own && cim::is_namespace(name_space, cim::kComputerNamespace)))
    return make<Services>(simulated_target(host, name_space), system, is_own);
  if (!is_own || (cim::is_local(host) && !preload::is_guarded())) return system;
  return make<Services>(cim::Target{host, {}, name_space}, system, is_own);
}

}  // namespace clus::wmi
