#pragma once
// The parts of a function's prototype. They point into its text.
#include <string_view>
#include <vector>

namespace clus::api::trace {

struct Parameter {
  std::string_view type;  // without the star
  std::string_view name;
  bool is_pointer = false;  // by a star or by brackets
};

struct Prototype {
  std::string_view result, name;
  std::vector<Parameter> parameters;
};

// "DWORD Name(HNODE hNode, DWORD *pState)"
std::string_view name_in(std::string_view prototype) noexcept;
Prototype read_prototype(std::string_view text);

}  // namespace clus::api::trace
