#include "config/nearest.hpp"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <string>
#include <utility>

namespace clus::config {

namespace {

constexpr std::size_t kLongest = 40;  // longer words get no suggestion

// Returns only the word's letters and digits, in lower case, so that "createMs" matches "create_ms".
std::string bare(std::string_view word) {
  std::string letters;
  for (const char c : word)
    if (std::isalnum(static_cast<unsigned char>(c)))
      letters += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return letters;
}

}  // namespace

std::size_t edit_distance(std::string_view from, std::string_view to, Swap swap) {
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
      if (swapped && swap == Swap::OneEdit) row[i] = std::min(row[i], before_last[i - 2] + 1);
    }
  }
  return row.back();
}

std::string_view nearest(std::string_view written, const std::vector<std::string_view>& known) {
  constexpr std::size_t kPart = 3;
  const std::string word = bare(written);
  if (word.empty() || word.size() > kLongest) return {};
  std::string_view best;
  std::size_t least = std::max<std::size_t>(1, word.size() / 3) + 1;
  for (const std::string_view candidate : known) {
    const std::string other = bare(candidate);
    const bool part =
        std::min(word.size(), other.size()) >= kPart && (other.starts_with(word) || word.starts_with(other));
    const std::size_t distance = edit_distance(word, other, Swap::TwoEdits);
    const std::size_t cost = part ? std::min<std::size_t>(1, distance) : distance;
    if (cost < least) {
      least = cost;
      best = candidate;
    }
  }
  return best;
}

}  // namespace clus::config
