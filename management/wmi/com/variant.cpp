#include "wmi/com/variant.hpp"

#include "wmi/com/class_object.hpp"

namespace clus::wmi {
namespace {

VARTYPE variant_type_of(cim::Scalar scalar) {
  switch (scalar) {
    case cim::Scalar::Boolean:
      return VT_BOOL;
    case cim::Scalar::Uint8:
      return VT_UI1;
    case cim::Scalar::Sint32:
    case cim::Scalar::Uint16:
    case cim::Scalar::Uint32:
      return VT_I4;
    case cim::Scalar::Object:
      return VT_UNKNOWN;
    default:
      return VT_BSTR;
  }
}

std::string as_text(const cim::Value& value) {
  if (const auto* reference = std::get_if<cim::InstancePtr>(&value)) return (*reference)->relative_path();
  const cim::Value text = cim::convert(value, {}).value_or(cim::Value());
  if (cim::is_null(text)) throw ComError{WBEM_E_TYPE_MISMATCH};
  return std::get<std::string>(text);
}

}  // namespace

BSTR new_bstr(std::string_view text) {
  const std::wstring units = wide(text);
  if (BSTR made = SysAllocStringLen(units.data(), static_cast<UINT>(units.size()))) return made;
  throw ComError{WBEM_E_OUT_OF_MEMORY};
}

CIMTYPE cim_type_of(cim::Type type) { return static_cast<CIMTYPE>(type.scalar) | (type.is_array ? CIM_FLAG_ARRAY : 0); }

Variant to_variant(const cim::Value& value, cim::Type type) {
  Variant variant;
  variant.vt = cim::is_null(value) ? VARTYPE{VT_NULL} : variant_type_of(type.scalar);
  if (variant.vt != VT_NULL && type.is_array) {
    std::vector<Variant> items;
    if (const auto* texts = std::get_if<cim::Texts>(&value))
      for (const std::string& each : *texts) items.push_back(to_variant(each, {type.scalar}));
    else if (const auto* objects = std::get_if<cim::Instances>(&value))
      for (const cim::InstancePtr& each : *objects) items.push_back(to_variant(each, {type.scalar}));
    else
      for (const std::uint64_t each : std::get<cim::Numbers>(value)) items.push_back(to_variant(each, {type.scalar}));
    return array_of(variant.vt, std::move(items));
  }
  if (variant.vt == VT_BOOL) variant.boolVal = std::get<bool>(value) ? VARIANT_TRUE : VARIANT_FALSE;
  if (variant.vt == VT_BSTR) variant.bstrVal = new_bstr(as_text(value));
  if (variant.vt == VT_UNKNOWN) variant.punkVal = make_class_object(*std::get<cim::InstancePtr>(value)).Detach();
  if (variant.vt == VT_I4 || variant.vt == VT_UI1)
    variant.lVal = static_cast<LONG>(std::get<std::int64_t>(cim::convert(value, {cim::Scalar::Sint32}).value()));
  return variant;
}

Variant dereferenced(const VARIANT& given) {
  Variant copy;
  check(VariantCopyInd(&copy, const_cast<VARIANT*>(&given)));
  return copy;
}

bool is_nothing(const VARIANT& value) {
  return value.vt == VT_NULL || value.vt == VT_EMPTY || value.vt == VT_ERROR ||
         ((value.vt == VT_UNKNOWN || value.vt == VT_DISPATCH) && value.punkVal == nullptr);
}

// Converts a VARIANT to a CIM value. Array items become strings, which cim::convert() later turns into the property's
// type.
cim::Value from_variant(const VARIANT& given) {
  Variant value = dereferenced(given);
  if (is_nothing(value)) return {};
  if (value.vt == VT_BSTR) return value.text();
  if (value.vt == VT_BOOL) return value.boolVal != VARIANT_FALSE;
  if (value.vt == VT_UI8) return std::uint64_t{value.ullVal};
  if (value.vt == VT_UNKNOWN || value.vt == VT_DISPATCH) return cim::share(contents_of(value.punkVal).now);
  if ((value.vt & VT_ARRAY) != 0) {
    cim::Texts texts;
    for (const Variant& each : items_of(value)) texts.push_back(as_text(from_variant(each)));
    return texts;
  }
  if (FAILED(VariantChangeType(&value, &value, 0, VT_I8))) throw ComError{WBEM_E_TYPE_MISMATCH};
  return std::int64_t{value.llVal};
}

std::vector<Variant> items_of(const VARIANT& array) {
  const auto type = static_cast<VARTYPE>(array.vt & VT_TYPEMASK);
  if (array.parray == nullptr) return {};
  if (SafeArrayGetDim(array.parray) != 1 || type == VT_RECORD || type == VT_DECIMAL)
    throw ComError{WBEM_E_TYPE_MISMATCH};
  std::vector<Variant> items(array.parray->rgsabound[0].cElements);
  LONG index = array.parray->rgsabound[0].lLbound;
  for (Variant& each : items) {
    check(SafeArrayGetElement(array.parray, &index, type == VT_VARIANT ? static_cast<void*>(&each) : &each.llVal));
    if (type != VT_VARIANT) each.vt = type;
    ++index;
  }
  return items;
}

Variant array_of(VARTYPE item_type, std::vector<Variant> items) {
  Variant array;
  array.parray = SafeArrayCreateVector(item_type, 0, static_cast<ULONG>(items.size()));
  if (array.parray == nullptr) throw ComError{WBEM_E_OUT_OF_MEMORY};
  array.vt = VT_ARRAY | item_type;
  for (LONG index = 0; Variant & each : items) {
    check(SafeArrayPutElement(array.parray, &index,
                              item_type == VT_VARIANT                           ? &each
                              : item_type == VT_BSTR || item_type == VT_UNKNOWN ? each.byref
                                                                                : &each.llVal));
    ++index;
  }
  return array;
}

SAFEARRAY* new_name_array(const cim::Texts& names) {
  return to_variant(names, {cim::Scalar::String, true}).Detach().parray;
}

}  // namespace clus::wmi
