#pragma once
// SWbemServices, and what all objects that come from one connection share.
//
// These objects own the ScriptSession together, so a script may release its connection before its results.
#include "wmi/scripting/dispatch.hpp"

namespace clus::wmi {

struct ScriptSecurity {
  WbemAuthenticationLevelEnum level = wbemAuthenticationLevelDefault;
  WbemImpersonationLevelEnum impersonation = wbemImpersonationLevelImpersonate;
};

ScriptSecurity settings_in(ISWbemSecurity& security);

class ScriptSession {
 public:
  ScriptSession(ComPtr<IWbemServices> connected, ScriptSecurity given)
      : services_(std::move(connected)), given_(given) {}

  HRESULT get_security(ISWbemSecurity** security);
  // Returns the connection with the script's current security settings.
  IWbemServices& services();

 private:
  const ComPtr<IWbemServices> services_;
  const ScriptSecurity given_;
  std::mutex mutex_;
  ComPtr<ISWbemSecurity> security_;
};

using SessionPtr = std::shared_ptr<ScriptSession>;

ComPtr<ISWbemServices> make_script_services(SessionPtr session);

// The sinks of scripts have only private interfaces.
inline HRESULT no_async_calls() { return unsupported("An asynchronous call with an SWbemSink"); }

}  // namespace clus::wmi
