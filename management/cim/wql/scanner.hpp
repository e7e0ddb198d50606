#pragma once
// Reads the words, operators and constants of a WQL query or an object path. Syntax errors include the position.
//
// The parsers of statements, conditions and paths share one Scanner. It produces no token list, because queries and
// paths have different quoting rules.
#include "cim/schema.hpp"

namespace clus::cim {

inline constexpr std::size_t kLongestQuery = 1 << 20;

class Scanner {
 public:
  explicit Scanner(std::string_view text);  // `text` must outlive the Scanner

  std::string_view rest();  // skips white space, and returns the unread text
  void skip(std::size_t bytes) { at_ += bytes; }
  bool at_end() { return rest().empty(); }

  // Consumes `token`, a keyword or an operator, if it comes next. Returns whether it did.
  bool take(std::string_view token);

  void expect(const std::string& token);
  void expect_end(const std::string& or_else);
  std::string word(const std::string& what);

  // Consumes a literal if one comes next, and returns it as null, a boolean or a string. A number stays a string until
  // the type of the other operand is known.
  std::optional<Value> take_constant();
  Value constant();

  bool at_string() { return rest().starts_with('"') || rest().starts_with('\''); }
  std::string string(bool has_escapes);

  Failure expected(const std::string& what);

 private:
  const std::string_view text_;
  std::size_t at_ = 0;
};

}  // namespace clus::cim
