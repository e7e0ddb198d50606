#include "cim/wql/like_pattern.hpp"

#include "base/text.hpp"
#include "cim/failure.hpp"

namespace clus::cim {

LikePattern::LikePattern(std::string_view text) : pattern_(to_utf16(fold_case(text))) {
  for (std::size_t at = 0, end = 0; (at = pattern_.find(u'[', end)) != pattern_.npos;)
    if (end = pattern_.find(u']', at); end == pattern_.npos || end == at + 1)
      throw invalid_query("A set in the pattern " + excerpt(text) +
                          " is empty or not closed. Write [[] for a bracket.");
}

std::size_t LikePattern::step_length(std::size_t step, char16_t given) const {
  if (step == pattern_.size()) return 0;
  if (pattern_[step] != u'[') return pattern_[step] == u'_' || pattern_[step] == given ? 1 : 0;
  const auto set = std::u16string_view(pattern_).substr(step + 1, pattern_.find(u']', step) - step - 1);
  const bool is_negated = set.size() > 1 && set[0] == u'^';
  bool is_in = false;
  for (std::size_t at = is_negated ? 1 : 0; at < set.size(); ++at) {
    const char16_t first = set[at];
    if (at + 2 < set.size() && (set[at + 1] == u'-' || set[at + 1] == u'=')) at += 2;
    is_in = is_in || (first <= given && given <= set[at]);
  }
  return is_in != is_negated ? set.size() + 2 : 0;
}

bool LikePattern::matches(std::string_view utf8) const {
  const std::u16string text = to_utf16(fold_case(utf8));
  std::size_t step = 0, after_any = 0, end_of_any = 0;
  for (std::size_t at = 0; at < text.size();) {
    if (pattern_[step] == u'%') {
      after_any = ++step;
      end_of_any = at;
    } else if (const std::size_t length = step_length(step, text[at])) {
      step += length;
      ++at;
    } else if (after_any == 0) {
      return false;
    } else {
      step = after_any;
      at = ++end_of_any;
    }
  }
  return pattern_.find_first_not_of(u'%', step) == pattern_.npos;
}

}  // namespace clus::cim
