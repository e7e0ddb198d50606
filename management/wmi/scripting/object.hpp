#pragma once
// SWbemObject. The properties and methods of its class are members of it, too.
#include "wmi/scripting/members.hpp"

namespace clus::wmi {

// Both return null for null.
ComPtr<ISWbemObject> make_script_object(SessionPtr session, ComPtr<IWbemClassObject> object,
                                        std::function<void()> after_change = {});
ComPtr<IWbemClassObject> unwrap_script_object(IDispatch* object);

ComPtr<ISWbemObjectPath> make_script_path(Scripted holder);

}  // namespace clus::wmi
