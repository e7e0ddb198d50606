#include "config/written_path.hpp"

#include <algorithm>

#include "base/full_path.hpp"
#include "config/caller.hpp"
#include "config/saved_text.hpp"

namespace clus::config {
namespace {

#if defined(_WIN32)
constexpr char kSeparators[] = "\\/", kSign = '%', kSyntax[] = "%NAME%";
#else
constexpr char kSeparators[] = "/", kSign = '$', kSyntax[] = "${NAME}";
#endif

struct PathVariable {
  std::string_view written, name;  // such as "%TEMP%" and "TEMP"
};

// Parses a variable in this system's syntax at the start of the text.
std::optional<PathVariable> leading_variable(std::string_view text) {
  if (!text.starts_with(kSign)) return std::nullopt;
#if defined(_WIN32)
  const std::size_t end = text.find_first_of("%\\/", 1);
  if (end == text.npos || end == 1 || text[end] != '%') return std::nullopt;
  return PathVariable{text.substr(0, end + 1), text.substr(1, end - 1)};
#else
  if (const std::size_t end = text.find('}'); text.starts_with("${") && end != text.npos)
    return PathVariable{text.substr(0, end + 1), text.substr(2, end - 2)};
  constexpr std::string_view kLetters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_";
  const std::string_view written = text.substr(0, text.find_first_not_of(kLetters, 1));
  if (written.size() == 1 || (written[1] >= '0' && written[1] <= '9')) return std::nullopt;
  return PathVariable{written, written.substr(1)};
#endif
}

// Returns whether the path begins with what another system or a batch file would expand.
bool begins_with_foreign_variable(std::string_view path) {
  const std::string_view first = path.substr(0, path.find_first_of("\\/"));
  const bool is_in_percents = first.size() > 2 && first.starts_with('%') && first.ends_with('%');
  const bool is_doubled = first.size() > 1 && first[0] == kSign && first[1] == kSign;
  return !leading_variable(path) && !is_doubled &&
         (first.starts_with('$') || first.starts_with("%~") || is_in_percents);
}

std::string value_of(const PathVariable& variable, const std::string& how_to_keep) {
  std::string value = variable_called(std::string(variable.name));
  if (!value.empty()) return value;
  throw RefusedPath("has the variable " + std::string(variable.written) +
                    ", which is not set; set it, or replace it with its value. If no variable is meant, " +
                    how_to_keep);
}

bool begins_with_home(std::string_view path) { return path.substr(0, path.find_first_of(kSeparators)) == "~"; }

}  // namespace

std::optional<std::string> path_as_meant(const std::string& written, const Environment& environment) {
  std::string path(without_line_end(written));
  if (!begins_with_home(path)) return path;
  return environment.home ? std::optional(*environment.home + path.substr(1)) : std::nullopt;
}

std::string expanded_path(const std::string& written, const Environment& environment, PathSource source) {
  std::string_view rest = without_line_end(written);
  if (begins_with_foreign_variable(rest))
    throw RefusedPath("has the variable " + std::string(rest.substr(0, rest.find_first_of("\\/"))) +
                      ", which this system does not expand; write " + std::string(kSyntax) +
                      ". If no variable is meant, put ./ before the path");
  std::string path;
  if (begins_with_home(rest)) {
    if (!environment.home) throw RefusedPath("begins with ~, and this user has no home folder; specify the full path");
    path = *environment.home;
    rest.remove_prefix(1);
  } else if (const auto variable = leading_variable(rest); variable && source == PathSource::Variable) {
    path = value_of(*variable, "put ./ before the path");
    rest.remove_prefix(variable->written.size());
  }
  const std::string doubled(2, kSign);
  while (source == PathSource::File && !rest.empty()) {
    const auto variable = leading_variable(rest);
    if (!variable && kSign == '$' && rest.starts_with("${")) throw RefusedPath("has a ${ without its }");
    path += variable ? value_of(*variable, "write " + doubled + " for each " + kSign) : std::string(1, rest[0]);
    rest.remove_prefix(variable ? variable->written.size() : rest.starts_with(doubled) ? 2 : 1);
  }
  return path.append(rest);
}

std::string escaped_path(const std::string& path) {
  std::string escaped = begins_with_home(path) || begins_with_foreign_variable(path) ? "./" : "";
  for (const char each : path) escaped.append(each == kSign ? 2 : 1, each);
  return escaped;
}

std::string configured_path(const std::string& written, const Environment& environment) {
  return resolved_path(expanded_path(written, environment));
}

std::string resolved_path(const std::string& path, const std::string& base) {
  auto whole = full_path(path, base);
  if (whole) return *std::move(whole);
  if (whole.error() == Error::PathNotFound)
    throw RefusedPath("is relative, and the current folder no longer exists", Error::PathNotFound);
  throw RefusedPath("is not a usable path; no name in it may end with a period or a space");
}

}  // namespace clus::config
