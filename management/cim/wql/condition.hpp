#pragma once
// What stands behind WHERE, checked against its class.
//
// Parsing finds all errors of names and types, so a wrong query fails even if its class has no instances. The Condition
// owns its constants and does not refer to the text. Evaluating changes nothing, so any thread may do it. Member
// indexes are those of the class that was passed to the parser.
#include <set>

#include "cim/instance.hpp"
#include "cim/wql/scanner.hpp"

namespace clus::cim {

// Returns a member of the instance that is being tested, by its index. Only what a condition needs is read.
using MemberReader = std::function<Value(std::size_t)>;

struct Condition {
  std::function<bool(const MemberReader&)> holds = [](const MemberReader&) { return true; };

  // A key that every match has, so that the other instances need not be read.
  std::optional<std::pair<std::size_t, Value>> key{};

  std::set<std::size_t> members{};        // that it names
  std::set<std::string> inner_members{};  // of embedded objects
  std::set<std::string> classes{};        // after ISA

  bool holds_for(const Instance& instance) const;
};

// Reads up to the end of the text.
Condition parse_condition(Scanner& scanner, const Class& type);

}  // namespace clus::cim
