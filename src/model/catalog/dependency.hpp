#pragma once
// Dependency expressions: what a resource, a group or a group set needs before it can be online.
//
//   expression = part { "and" part }
//   part       = resource | "(" resource { "or" resource } ")" ; alone also resource { "or" resource }
//   resource   = "[" any text but "]" "]" | a word without blanks and brackets
//
// The words "and" and "or" in any case. A name with blanks stands in square brackets.
//
// Of groups and group sets all are needed. There is no "or", and round brackets, wherever they stand, count for nothing.
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace clus::model {

// All parts are needed, and of each part one of its resources: ids or names, as they were written.
using Dependency = std::vector<std::vector<std::string>>;

// Nothing: it is no such expression. Empty or blank text is an empty dependency.
std::optional<Dependency> parse_dependency(std::string_view text);

// Of groups and group sets: every part is one name.
std::optional<Dependency> parse_conjunction(std::string_view text);

// The canonical form: resources in square brackets, alternatives in round ones.
std::string format_dependency(const Dependency& dependency);

// What it names, each once, in the order in which they first stand there.
std::vector<std::string> names_in(const Dependency& dependency);

bool has_name(const Dependency& dependency, const std::string& name);

// Each returns whether it has changed anything. What is added is needed with all the rest. What is removed leaves
// alternatives, too.
bool add_name(Dependency& dependency, const std::string& name);
bool remove_name(Dependency& dependency, const std::string& name);

// The dependency with each name as `id_of` tells it. Nothing: it tells nothing of one.
template <class IdOf>
std::optional<Dependency> over_ids(Dependency dependency, IdOf&& id_of) {
  for (auto& part : dependency)
    for (auto& name : part) {
      auto id = id_of(name);
      if (!id) return std::nullopt;
      name = std::move(*id);
    }
  return dependency;
}

}  // namespace clus::model
