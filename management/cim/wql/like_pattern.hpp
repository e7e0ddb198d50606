#pragma once
// The pattern of LIKE: % is any text, _ any character, [a-c] one of these and [^a-c] any other. Case is ignored.
//
// A LikePattern owns a copy of its text and is immutable, so any thread may use it. A character is one UTF-16 unit.
#include <string>

namespace clus::cim {

class LikePattern {
 public:
  explicit LikePattern(std::string_view text);  // throws a Failure

  // Goes back only to the last %, so the time is at most the product of both lengths.
  bool matches(std::string_view utf8) const;

 private:
  std::size_t step_length(std::size_t step, char16_t given) const;  // 0: that step does not take the character

  std::u16string pattern_;
};

}  // namespace clus::cim
