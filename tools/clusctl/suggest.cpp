#include "suggest.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <utility>

namespace clusctl {
namespace {

std::string lower(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return text;
}

// How many letters have to be put in, left out, exchanged or swapped with their neighbours. `row[i]` is that between the first
// letters of `to` and the first i of `from`.
std::size_t distance(const std::string& from, const std::string& to) {
  std::vector<std::size_t> before_last, last(from.size() + 1), row(from.size() + 1);
  for (std::size_t i = 0; i <= from.size(); ++i) row[i] = i;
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

}  // namespace

std::string nearest(const std::string& wrong, const std::vector<std::string>& known) {
  constexpr std::size_t kLongest = 100;  // of a word that is compared
  if (wrong.size() > kLongest) return {};
  const std::string word = lower(wrong);
  std::string best;
  std::size_t least = std::max<std::size_t>(word.size() / 3, 1) + 1;  // so far away is something else
  for (const auto& each : known) {
    if (each.size() > kLongest || each == best) continue;
    const std::string other = lower(each);
    const bool begins = word.size() > 1 && other.starts_with(word);
    const std::size_t away = begins ? 1 : distance(word, other);
    if (away > least || away >= other.size()) continue;
    best = away < least ? each : std::string();  // of several that are as near, none was meant more than the others
    least = away;
  }
  return best;
}

std::string did_you_mean(const std::string& wrong, const std::vector<std::string>& known) {
  const std::string meant = nearest(wrong, known);
  return meant.empty() ? meant : "; did you mean \"" + meant + "\"?";
}

}  // namespace clusctl
