#include "config/nearest.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <utility>

#include "base/format.hpp"

namespace clus::config {

namespace {

constexpr std::size_t kLongest = 100;  // longer words are not compared

// Returns the word in lower case and without separators, so that "createMs" matches "create_ms".
std::string bare(std::string_view word) {
  std::string letters = lower_ascii(word);
  std::erase_if(letters, [](char c) { return c == '_' || c == '-' || c == ' '; });
  return letters;
}

}  // namespace

std::size_t edit_distance(std::string_view from, std::string_view to) {
  // Dynamic programming: `row[i]` is the distance between the first j letters of `to` and the first i of `from`.
  std::vector<std::size_t> before_last, last(from.size() + 1), row(from.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t j = 1; j <= to.size(); ++j) {
    before_last = std::exchange(last, row);
    row[0] = j;
    for (std::size_t i = 1; i <= from.size(); ++i) {
      const bool same = from[i - 1] == to[j - 1];
      row[i] = std::min({last[i] + 1, row[i - 1] + 1, last[i - 1] + (same ? 0 : 1)});
      const bool swapped = i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1];
      if (swapped) row[i] = std::min(row[i], before_last[i - 2] + 1);
    }
  }
  return row.back();
}

std::string_view nearest(std::string_view written, const std::vector<std::string_view>& known) {
  const std::string word = bare(written);
  if (word.empty() || word.size() > kLongest) return {};
  std::string_view best;
  std::size_t least = std::max<std::size_t>(1, word.size() / 3) + 1;  // a third of the word may be wrong
  for (const std::string_view candidate : known) {
    if (candidate.size() > kLongest || candidate == best) continue;
    const std::string other = bare(candidate);
    const bool is_part = (word.size() > 1 && other.starts_with(word)) || (other.size() > 2 && word.starts_with(other));
    const std::size_t cost = is_part && word != other ? 1 : edit_distance(word, other);
    if (cost > least || cost >= other.size()) continue;
    best = cost < least ? candidate : std::string_view();
    least = cost;
  }
  return best;
}

}  // namespace clus::config
