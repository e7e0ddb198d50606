#pragma once
// The pattern of WQL's LIKE: % matches any text, _ any character, [a-c] a character in the set, and [^a-c] any other.
// Case is ignored, and a character is one UTF-16 unit.
//
// A LikePattern is immutable, so any thread may use it.
#include <string>

namespace clus::cim {

class LikePattern {
 public:
  explicit LikePattern(std::string_view text);  // throws a Failure if a [set] is empty or not closed

  // Returns whether the whole text matches. Backtracks only to the last %, so it takes O(pattern length * text length).
  bool matches(std::string_view utf8) const;

 private:
  // Returns the length of the pattern element at offset `step` if that element matches `given`, and otherwise 0.
  std::size_t step_length(std::size_t step, char16_t given) const;

  std::u16string pattern_;
};

}  // namespace clus::cim
