#pragma once
// Defines Element, a named MI value that owns its data, and the conversion between exceptions and MI_Result codes.
#include "wmi/mi/abi.hpp"
#include "wmi/routing.hpp"

namespace clus::wmi::mi {

struct Refusal {
  Number result;
};

inline void check(Number result) {
  if (result != kOk) throw Refusal{result};
}

Number current_result() noexcept;

// Converts a lambda without captures to an entry of an MI function table. An exception becomes an MI_Result, and a
// lambda that returns void yields kOk.
template <class Body>
struct Entry {
  constexpr explicit Entry(Body) {}

  template <class... Parameters>
  static Number __stdcall call(Parameters... arguments) try {
    const KeptLastError kept;
    if constexpr (std::is_void_v<decltype(Body()(arguments...))>)
      return Body()(arguments...), kOk;
    else
      return Body()(arguments...);
  } catch (...) {
    return current_result();
  }

  template <class... Parameters>
  constexpr operator Function<Parameters...>() const {  // NOLINT(google-explicit-constructor): fills function tables
    return call<Parameters...>;
  }
};

// Stores `value` in an optional output parameter, unless `output` is null.
template <class Target, class Source>
void set_output(Target* output, const Source& value) {
  if (output != nullptr) *output = static_cast<Target>(value);
}

template <class Target>
Target& required(Target* pointer) {
  if (pointer == nullptr) throw Refusal{kInvalidParameter};
  return *pointer;
}

inline Text text_or_null(const std::wstring& text) { return text.empty() ? nullptr : text.c_str(); }

struct Element {
  Element(std::wstring its_name, Number its_type, Number its_flags = 0)
      : name(std::move(its_name)), type(its_type), flags(its_flags | kNull) {}
  Element(const std::string& its_name, cim::Type its_type, const cim::Value& given);
  Element(const Element& other);
  Element(Element&&) = default;
  Element& operator=(Element&&) = default;

  void assign(const Value* given);  // stores a deep copy of `given`; a null pointer makes the element null

  // Copies the name, value, type and flags to those output parameters that are not null. Writes only the active member
  // of the MI_Value union, because one client, windows_exporter, passes a smaller buffer.
  void read(Text* its_name, Value* its_value, Number* its_type, Number* its_flags) const;

  std::wstring name;
  Number type, flags;
  Value value{};

 private:
  std::vector<std::shared_ptr<void>> data_;
};

cim::Value value_of(const Value& value, Number type);

// Returns the index of the item called `name`, ignoring case, or list.size() if there is none.
template <class List>
Number find_named(const List& list, Text name, Number* index = nullptr) {
  Number found = 0;
  while (found < list.size() &&
         CompareStringOrdinal(list[found].name.c_str(), -1, &required(name), -1, TRUE) != CSTR_EQUAL)
    ++found;
  set_output(index, found);
  return found;
}

template <class List>
auto& item_at(List& list, Number index, Number if_missing = kNoSuchProperty) {
  if (index >= list.size()) throw Refusal{if_missing};
  return list[index];
}

}  // namespace clus::wmi::mi
