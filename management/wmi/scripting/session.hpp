#pragma once
// Implements SWbemServices, and ScriptSession, the state that all scripting objects from one connection share.
//
// These objects own the ScriptSession together, so a script may release its connection and keep using the results.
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
  // Applies the script's current security settings to the connection, and returns the connection.
  IWbemServices& services();

 private:
  const ComPtr<IWbemServices> services_;
  const ScriptSecurity given_;
  std::mutex mutex_;
  ComPtr<ISWbemSecurity> security_;
};

using SessionPtr = std::shared_ptr<ScriptSession>;

ComPtr<ISWbemServices> make_script_services(SessionPtr session);

// Returns "not supported" for a script's asynchronous call. Delivering results to an SWbemSink would need undocumented
// interfaces.
inline HRESULT no_async_calls() { return unsupported("An asynchronous call with an SWbemSink"); }

}  // namespace clus::wmi
