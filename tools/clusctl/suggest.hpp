#pragma once
// What somebody may have meant by a word that is wrong.
#include <string>
#include <vector>

namespace clusctl {

// The known word that is nearest to the wrong one in any case, if it is near enough and the only one; else an
// empty text.
std::string nearest(const std::string& wrong, const std::vector<std::string>& known);

// Such as `; did you mean "show"?`; empty when nothing is near enough.
std::string did_you_mean(const std::string& wrong, const std::vector<std::string>& known);

}  // namespace clusctl
