#pragma once
// Recognizes property and option names that suggest a secret, such as a password. Traces and exported cluster files
// omit those values.
#include <string>
#include <string_view>

#include "base/format.hpp"
#include "base/text.hpp"

namespace clus {

// Returns whether a word of the identifier begins at `at`: true for the B in "NoBypass" and "no_bypass", but not for
// the b in "StandbyPass".
inline bool begins_word(std::string_view name, std::size_t at) {
  const auto is_upper = [](char each) { return each >= 'A' && each <= 'Z'; };
  const auto is_lower = [](char each) { return each >= 'a' && each <= 'z'; };
  return at == 0 || (is_lower(name[at - 1]) ? is_upper(name[at]) : !is_upper(name[at - 1]));
}

inline bool names_a_secret(std::string_view name) {
  std::string folded = upper_ascii(name);  // positions match those in `name`
  if (folded.find("PASSW") != std::string::npos || folded.find("PASSPHRASE") != std::string::npos) return true;
  for (const std::string_view harmless : {"PASSIVE", "BYPASS", "PASSTHR", "KEYBOARD", "KEYWORD"})
    for (std::size_t at = folded.find(harmless); at != std::string::npos; at = folded.find(harmless, at + 1))
      if (begins_word(name, at)) folded.replace(at, harmless.size(), harmless.size(), ' ');
  for (const char* part : {"PASS", "PWD", "SECRET", "TOKEN", "KEY", "CREDENTIAL"})
    if (folded.find(part) != std::string::npos) return true;
  return false;
}

}  // namespace clus
