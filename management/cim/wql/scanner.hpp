#pragma once
// Reads the words, signs and constants of a query or a path. What fits nothing is refused with its place.
//
// One parser keeps the Scanner on its stack, and lends it to the parsers of conditions and paths. It borrows the text.
// There is no list of tokens, because the rules for quotes differ between queries and paths.
#include "cim/schema.hpp"

namespace clus::cim {

inline constexpr std::size_t kLongestQuery = 1 << 20;

class Scanner {
 public:
  explicit Scanner(std::string_view text);  // which must outlive it

  std::string_view rest();  // from the next character that is not blank
  void skip(std::size_t bytes) { at_ += bytes; }
  bool at_end() { return rest().empty(); }

  // Takes a keyword or a sign if it comes next. Returns whether it does.
  bool take(std::string_view token);

  void expect(const std::string& token);
  void expect_end(const std::string& or_else);
  std::string word(const std::string& what);

  // A constant is null, a boolean or text. A number stays text until the type of the other operand is known.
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
