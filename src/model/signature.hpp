#pragma once
// The value of a scope's row. Every library that commits a change writes eight random bytes there. This one adds how
// far the indexes of the scope are complete, so the commit of a library that does not maintain them invalidates them.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/guid.hpp"

namespace clus::model {

struct Coverage {
  static constexpr std::size_t kAll = 255;

  std::size_t complete = kAll;  // the first so many of indexes::rebuilt()
  std::string next{};           // the one after them covers its rows before this, a key without their prefix

  bool covers(std::size_t index, std::string_view row) const {
    return index < complete || (index == complete && row < next);
  }
};

std::string make_signature(Random& random);

// Without a coverage, the entries in the store mean nothing.
std::string with_coverage(std::string signature, const std::optional<Coverage>& coverage);
std::optional<Coverage> coverage_in(std::string_view value);

}  // namespace clus::model
