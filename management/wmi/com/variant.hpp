#pragma once
// Converts between CIM values and Automation's VARIANTs. Source: Microsoft Learn, "MOF data types" and "Numbers".
//
// Variant and Bstr own their contents. The caller owns the result of a new_* function. Failures throw.
#include "wmi/com/unknown.hpp"

namespace clus::wmi {

struct Variant : VARIANT {
  Variant() : VARIANT{} {}
  Variant(Variant&& other) noexcept : VARIANT(other.Detach()) {}
  ~Variant() { VariantClear(this); }

  VARIANT Detach() { return std::exchange<VARIANT>(*this, {}); }
  std::string text() const { return vt == VT_BSTR ? narrow(bstrVal) : ""; }
};

BSTR new_bstr(std::string_view text);

struct Bstr {
  Bstr() = default;
  explicit Bstr(std::string_view text) : value(new_bstr(text)) {}
  Bstr(const Bstr&) = delete;
  ~Bstr() { SysFreeString(value); }

  BSTR value = nullptr;
};

CIMTYPE cim_type_of(cim::Type type);

Variant to_variant(const cim::Value& value, cim::Type type);
cim::Value from_variant(const VARIANT& given);

// Returns a copy of `given` with VT_BYREF resolved, so that the copy refers to no variable of the caller.
Variant dereferenced(const VARIANT& given);

// Returns whether `value` is null, empty, an omitted argument (VT_ERROR) or a null object.
bool is_nothing(const VARIANT& value);

std::vector<Variant> items_of(const VARIANT& array);
Variant array_of(VARTYPE item_type, std::vector<Variant> items);

SAFEARRAY* new_name_array(const cim::Texts& names);

}  // namespace clus::wmi
