#include "wmi/scripting/locator.hpp"

#include "cim/wql/path.hpp"
#include "wmi/com/locator.hpp"
#include "wmi/scripting/session.hpp"

namespace clus::wmi {
namespace {

ComPtr<ISWbemServices> connect_script(const cim::Location& where, ScriptSecurity security, BSTR user = nullptr,
                                      BSTR authority = nullptr) {
  ComPtr<IWbemServices> services;
  const Bstr path("\\\\" + (where.host.empty() ? "." : where.host) + '\\' + where.name_space);
  check(make_locator()->ConnectServer(path.value, user, nullptr, nullptr, 0, authority, nullptr,
                                      services.GetAddressOf()));
  return make_script_services(std::make_shared<ScriptSession>(services, security));
}

// Reads the authentication and impersonation levels from a winmgmts: moniker. Each list of level names below is in
// numeric order, starting at 1. Source: Microsoft, "Constructing a Moniker String".
ScriptSecurity security_of_moniker(std::wstring text) {
  std::erase(text, L' ');
  const auto read = [&]<class Level>(Level& level, const std::wstring& key,
                                     std::initializer_list<const wchar_t*> names) {
    for (int value = 1; const wchar_t* each : names) {
      for (const wchar_t end : {L',', L'}'})
        if (mentions(text.c_str(), (key + each + end).c_str())) level = static_cast<Level>(value);
      ++value;
    }
  };
  ScriptSecurity security;
  read(security.level, L"authenticationLevel=", {L"none", L"connect", L"call", L"pkt", L"pktIntegrity", L"pktPrivacy"});
  read(security.impersonation, L"impersonationLevel=", {L"anonymous", L"identify", L"impersonate", L"delegate"});
  return security;
}

// Implements SWbemLocator. It is not free-threaded, because the system's locator, to which it forwards calls, must stay
// in its apartment.
class ScriptLocator final : public Dual<ISWbemLocator> {
 public:
  STDMETHODIMP ConnectServer(BSTR server, BSTR name_space, BSTR user, BSTR password, BSTR locale, BSTR authority,
                             LONG flags, IDispatch* context, ISWbemServices** services) override {
    return guard([&] {
      cim::Location where(narrow(name_space));
      const std::string named = narrow(server);
      if (where.host.empty()) where.host = named.substr(std::min(named.find_first_not_of("\\/"), named.size()));
      if (!is_served(where.host, where.name_space)) {
        protect_real_computer(where.host);
        return system_->ConnectServer(server, name_space, user, password, locale, authority, flags, context, services);
      }
      ComPtr<ISWbemSecurity> security;
      check(get_Security_(security.GetAddressOf()));
      return give(services, [&] { return connect_script(where, settings_in(*security.Get()), user, authority); });
    });
  }

  STDMETHODIMP get_Security_(ISWbemSecurity** security) override { return system_->get_Security_(security); }

 private:
  bool is_free_threaded() const override { return false; }

  const ComPtr<ISWbemLocator> system_ = create_system_object<ISWbemLocator>(__uuidof(SWbemLocator));
};

// Parses the moniker winmgmts:{security}[locale]!\\host\namespace:object, in which each part is optional.
class MonikerParser final : public Unknown<IParseDisplayName> {
 public:
  STDMETHODIMP ParseDisplayName(IBindCtx* context, LPOLESTR name, ULONG* eaten, IMoniker** moniker) override {
    return guard([&] {
      std::string text = narrow(name);
      text.erase(0, text.find(':') + 1);
      for (const char* pair : {"{}", "[]", "{}", "!!"})
        if (text.erase(0, text.find_first_not_of(' ')).starts_with(pair[0])) text.erase(0, text.find(pair[1]) + 1);
      cim::Location where(text);
      const std::size_t colon = std::min(where.name_space.find(':'), where.name_space.size());
      const std::string path = text.substr(text.size() - (where.name_space.size() - colon)).erase(0, 1);
      const bool is_system_object =
          !path.empty() && !mentions(name) && computer_named(where.host) != Computer::OtherSimulated;
      if (is_system_object || !is_served(where.host, where.name_space.erase(colon))) {
        protect_real_computer(where.host);
        return create_system_object<IParseDisplayName>(kMonikerParser)->ParseDisplayName(context, name, eaten, moniker);
      }
      *moniker = nullptr;
      *eaten = static_cast<ULONG>(std::wcslen(name));
      const ComPtr<ISWbemServices> services = connect_script(where, security_of_moniker(name));
      if (path.empty()) return CreatePointerMoniker(services.Get(), moniker);
      ComPtr<ISWbemObject> object;
      check(services->Get(Bstr(path).value, 0, nullptr, object.GetAddressOf()));
      return CreatePointerMoniker(object.Get(), moniker);
    });
  }

 private:
  bool is_free_threaded() const override { return false; }
};

}  // namespace

ComPtr<IUnknown> make_script_locator() { return make<ScriptLocator>(); }
ComPtr<IUnknown> make_moniker_parser() { return make<MonikerParser>(); }

}  // namespace clus::wmi
