#include "node/host/last_words.hpp"

#include "node/refusal.hpp"

namespace clus::node {

std::string log_text(const Path& log) {
  try {
    return read_file(log).value_or("");
  } catch (const Refusal&) {  // an unreadable log counts as empty
    return {};
  }
}

std::string new_error(const Path& log, const std::string& before) {
  constexpr std::string_view kLevel = "] ERROR ";
  const std::string text = log_text(log);
  const std::size_t found = text.rfind(kLevel);
  if (found == std::string::npos || (found < before.size() && text.starts_with(before))) return {};
  const std::size_t begin = found + kLevel.size();
  return text.substr(begin, text.find('\n', begin) - begin);
}

std::string last_words(const Files& files) {
  const std::string text = log_text(files.log());
  const std::size_t well = text.rfind("] INFO The daemon ");
  return new_error(files.log(), well == std::string::npos ? std::string() : text.substr(0, well));
}

}  // namespace clus::node
