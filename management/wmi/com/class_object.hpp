#pragma once
// Implements IWbemClassObject as a copy of an instance or class, which the client may change.
//
// The object refers to no connection. Changes reach the cluster only through PutInstance. Any thread may call it.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

ComPtr<IWbemClassObject> make_class_object(cim::Instance instance);

struct Contents {
  cim::Instance now;
  cim::NamedValues changes;  // the properties changed since the object was read or last saved
};

// Returns a WMI object's values and unsaved changes. Throws if the system's WMI, not this library, created the object.
Contents contents_of(IUnknown* object);
void mark_as_stored(IUnknown* object);

}  // namespace clus::wmi
