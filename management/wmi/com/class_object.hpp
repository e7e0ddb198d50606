#pragma once
// IWbemClassObject: a copy of an instance or a class, which its holder may change.
//
// It refers to no connection, so it can outlive that. Changes reach the cluster only through PutInstance. Threads: any.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

ComPtr<IWbemClassObject> make_class_object(cim::Instance instance);

struct Contents {
  cim::Instance now;
  cim::NamedValues changes;  // since it was read or stored
};

// Both throw for an object that is not ours.
Contents contents_of(IUnknown* object);
void mark_as_stored(IUnknown* object);

}  // namespace clus::wmi
