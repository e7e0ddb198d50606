#pragma once
// Implements the Properties_, Methods_ and Qualifiers_ collections of an SWbemObject.
#include "wmi/scripting/session.hpp"

namespace clus::wmi {

// Wraps an IWbemClassObject, and converts its property values to and from the types that scripts use.
struct Scripted {
  SessionPtr session;
  ComPtr<IWbemClassObject> object;
  std::function<void()> after_change{};  // for an embedded object: writes it back to the outer object after each put()

  Variant get(const std::string& property) const;
  void put(const std::string& property, const VARIANT& value) const;
};

Variant property_of(IWbemClassObject& object, const std::string& name);
cim::Texts property_names(IWbemClassObject& object, LONG flags = WBEM_FLAG_NONSYSTEM_ONLY);

ComPtr<ISWbemPropertySet> make_property_set(const Scripted& holder, LONG flags);
ComPtr<ISWbemMethodSet> make_method_set(const Scripted& its_class);
ComPtr<ISWbemQualifierSet> make_qualifier_set(const std::function<HRESULT(IWbemQualifierSet**)>& get);

}  // namespace clus::wmi
