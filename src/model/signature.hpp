#pragma once
// The signature that each commit writes to the sequence key of its scope: eight random bytes, followed by how far the
// scope's indexes are complete. Older libraries write only the random bytes, so their commits invalidate the indexes.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/guid.hpp"

namespace clus::model {

struct Coverage {
  static constexpr std::size_t kAll = 255;

  std::size_t complete = kAll;  // how many indexes are complete, in the order of indexes::rebuilt()
  std::string next{};           // the row key, without its prefix, at which the first incomplete index resumes

  bool covers(std::size_t index, std::string_view row) const {
    return index < complete || (index == complete && row < next);
  }
};

std::string make_signature(Random& random);

// Appends the index coverage to a commit's signature. A signature without coverage marks the stored indexes as invalid.
std::string with_coverage(std::string signature, const std::optional<Coverage>& coverage);
std::optional<Coverage> coverage_in(std::string_view value);

}  // namespace clus::model
