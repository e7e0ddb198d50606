#pragma once
// Validates text before it goes into the hosts file or a command for nsupdate.
#include <algorithm>
#include <string_view>

namespace clus::runner::network {

// Returns whether the text has only letters, digits, hyphens and the characters of `more`, and is not empty.
inline bool is_plain(std::string_view text, std::string_view more = {}) {
  return !text.empty() && std::ranges::all_of(text, [&](char one) {
    return (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z') || (one >= '0' && one <= '9') || one == '-' ||
           more.find(one) != std::string_view::npos;
  });
}

}  // namespace clus::runner::network
