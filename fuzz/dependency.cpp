// Dependency expressions: any text is refused or has one canonical form, which means the same.
#include "input.hpp"
#include "model/catalog/dependency.hpp"

using clus::fuzz::require;
using namespace clus::model;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto parsed = parse_dependency(text);
  if (!parsed) return 0;
  for (const auto& part : *parsed) {
    require(!part.empty(), "a part has something in it");
    for (const auto& resource : part)
      require(!resource.empty() && text.find(resource) != std::string::npos, "a resource stands in the text");
  }
  const std::string canonical = format_dependency(*parsed);
  const auto again = parse_dependency(canonical);
  require(again.has_value(), "the canonical form is an expression");
  require(*again == *parsed, "it means the same");
  require(format_dependency(*again) == canonical, "there is one canonical form");
  return 0;
}
