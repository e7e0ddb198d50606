#pragma once
// Parses and evaluates the WHERE clause of a WQL query.
//
// Parsing checks names and types against the class, so an invalid query fails even if the class has no instances. A
// Condition does not refer to the query's text, and any thread may evaluate it. Its member indexes refer to the Class
// that was passed to the parser.
#include <set>

#include "cim/instance.hpp"
#include "cim/wql/scanner.hpp"

namespace clus::cim {

// A callback that reads a property, by index, of the instance for which a WHERE clause is being evaluated.
using MemberReader = std::function<Value(std::size_t)>;

struct Condition {
  std::function<bool(const MemberReader&)> holds = [](const MemberReader&) { return true; };

  // If the condition requires a key property to equal a constant: the key's index, and that constant. A query can then
  // look up the instance directly.
  std::optional<std::pair<std::size_t, Value>> key{};

  std::set<std::size_t> members{};        // indexes of the properties that the condition reads
  std::set<std::string> inner_members{};  // names of the embedded objects' properties that the condition reads
  std::set<std::string> classes{};        // class names that appear after ISA

  bool holds_for(const Instance& instance) const;
};

// Parses the rest of the scanner's text as a condition on instances of `type`.
Condition parse_condition(Scanner& scanner, const Class& type);

}  // namespace clus::cim
