#pragma once
// The format of the value that each commit writes to its cluster's sequence key, or to the global one: eight random
// bytes that identify the commit, followed by how far the indexes are built. A value with only the random bytes marks
// the indexes as invalid.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/guid.hpp"

namespace clus::model {

struct Coverage {
  static constexpr std::size_t kAll = 255;

  std::size_t complete = kAll;  // number of fully built indexes, counted in rebuild order
  std::string next{};           // the row key, without its prefix, at which the index rebuild resumes

  bool covers(std::size_t index, std::string_view row) const {
    return index < complete || (index == complete && row < next);
  }
};

std::string make_signature(Random& random);

// Appends the progress of the index rebuild to the bytes that identify a commit. Without `coverage`, the result marks
// the stored indexes as invalid.
std::string with_coverage(std::string_view scope, std::string signature, const std::optional<Coverage>& coverage);
std::optional<Coverage> coverage_in(std::string_view scope, std::string_view value);

}  // namespace clus::model
