#pragma once
// Implements SWbemObject, which also exposes the properties and methods of its WMI class as IDispatch members.
#include "wmi/scripting/members.hpp"

namespace clus::wmi {

// Wraps an IWbemClassObject as an SWbemObject. Returns null if `object` is null.
ComPtr<ISWbemObject> make_script_object(SessionPtr session, ComPtr<IWbemClassObject> object,
                                        std::function<void()> after_change = {});
ComPtr<IWbemClassObject> unwrap_script_object(IDispatch* object);

ComPtr<ISWbemObjectPath> make_script_path(Scripted holder);

}  // namespace clus::wmi
