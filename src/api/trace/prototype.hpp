#pragma once
// Parses the prototype of an API function. The resulting views point into the prototype's text.
#include <string_view>
#include <vector>

namespace clus::api::trace {

struct Parameter {
  std::string_view type;  // the parameter's type, without the `*` of a pointer
  std::string_view name;
  bool is_pointer = false;  // declared with `*` or `[]`
};

struct Prototype {
  std::string_view result, name;
  std::vector<Parameter> parameters;
};

// Returns the function name from a prototype such as "DWORD Name(HNODE hNode, DWORD *pState)".
std::string_view name_in(std::string_view prototype) noexcept;
Prototype read_prototype(std::string_view text);

}  // namespace clus::api::trace
