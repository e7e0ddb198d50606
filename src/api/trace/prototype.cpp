#include "api/trace/prototype.hpp"

#include <algorithm>

namespace clus::api::trace {
namespace {

Parameter read_parameter(std::string_view text) {
  const bool is_pointer = text.find_first_of("*[") != std::string_view::npos;
  text = text.substr(0, text.find('['));
  text.remove_prefix(text.find_first_not_of(' '));
  const std::size_t gap = text.find_last_of(" *");
  return {text.substr(0, text.find_last_not_of(" *", gap) + 1), text.substr(gap + 1), is_pointer};
}

}  // namespace

std::string_view name_in(std::string_view prototype) noexcept {
  prototype.remove_prefix(prototype.find(' ') + 1);
  return prototype.substr(0, prototype.find('('));
}

Prototype read_prototype(std::string_view text) {
  Prototype prototype{text.substr(0, text.find(' ')), name_in(text), {}};
  text.remove_suffix(1);
  text.remove_prefix(text.find('(') + 1);
  while (!text.empty()) {
    const std::size_t comma = std::min(text.find(','), text.size());
    prototype.parameters.push_back(read_parameter(text.substr(0, comma)));
    text.remove_prefix(std::min(comma + 1, text.size()));
  }
  return prototype;
}

}  // namespace clus::api::trace
