#include "suggest.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>

#include "config/nearest.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

std::string lower(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return text;
}

}  // namespace

std::string nearest(const std::string& wrong, const std::vector<std::string>& known) {
  constexpr std::size_t kLongest = 100;  // longer words are not compared
  if (wrong.size() > kLongest) return {};
  const std::string word = lower(wrong);
  std::string best;
  // The smallest edit distance so far. Initially one more than the largest acceptable distance, a third of the word.
  std::size_t least = std::max<std::size_t>(word.size() / 3, 1) + 1;
  for (const auto& each : known) {
    if (each.size() > kLongest || each == best) continue;
    const std::string other = lower(each);
    const bool begins = word.size() > 1 && other.starts_with(word);
    const std::size_t away = begins ? 1 : clus::config::edit_distance(word, other, clus::config::Swap::OneEdit);
    if (away > least || away >= other.size()) continue;
    best = away < least ? each : std::string();  // a tie yields no suggestion
    least = away;
  }
  return best;
}

std::string did_you_mean(const std::string& wrong, const std::vector<std::string>& known) {
  const std::string meant = nearest(wrong, known);
  return meant.empty() ? meant : "; did you mean " + for_shell(meant) + "?";
}

}  // namespace clusctl
