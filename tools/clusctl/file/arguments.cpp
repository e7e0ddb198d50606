#include "arguments.hpp"

#include "format.hpp"
#include "values.hpp"

namespace clusctl::file {

std::string canonical_argument(Sort sort, std::string_view key, const std::string& word) try {
  return canonical_text(sort, key, word);
} catch (const Mistake& mistake) {
  throw Failure{kFailed, mistake.what, {}};
}

std::pair<std::string, std::string> name_and_value(const Call& call, const std::string& word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string::npos) throw WrongUsage{'"' + word + "\" is not NAME=VALUE", call.command->words};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

Setting setting_of_json(const Call& call, const std::string& word) {
  const auto [name, json] = name_and_value(call, word);
  try {
    return read_setting(name, parse_json(json), {});
  } catch (const Mistake& mistake) {
    throw WrongUsage{"the value of " + name + " " + mistake.what, call.command->words};
  }
}

}  // namespace clusctl::file
