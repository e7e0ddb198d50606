#include "config/written_path.hpp"

#include <algorithm>
#include <optional>

#include "base/full_path.hpp"
#include "base/process_identity.hpp"
#include "config/caller.hpp"
#include "config/saved_text.hpp"

namespace clus::config {
namespace {

#if defined(_WIN32)
constexpr bool kIsWindows = true;
constexpr char kSeparators[] = "\\/";
#else
constexpr bool kIsWindows = false;
constexpr char kSeparators[] = "/";
#endif

constexpr std::string_view kNameLetters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_";

struct PathVariable {
  std::string written, name;  // such as "%TEMP%" and "TEMP"; `name` is empty for a batch parameter like %~dp0
  bool is_of_this_system = false;
};

bool begins_name(std::string_view text) { return !text.empty() && kNameLetters.find(text[0], 10) != text.npos; }

std::string name_at_start(std::string_view text) {
  return std::string(text.substr(0, text.find_first_not_of(kNameLetters)));
}

bool is_separator_at(const std::string& path, std::size_t at) { return path.find_first_of(kSeparators, at) == at; }

bool is_word_letter(char letter) {
  return static_cast<unsigned char>(letter) >= 0x80 || kNameLetters.find(letter) != kNameLetters.npos;
}

// Guesses whether the text between the percent signs at `begin` and `end` is meant as an environment variable, although
// no such variable is set. Returns false for texts like %Y-%m, %Y%m%d, %C3%BC and "5%of 10%".
bool looks_like_variable(const std::string& path, std::size_t begin, std::size_t end) {
  const std::string name = path.substr(begin + 1, end - begin - 1), rest = path.substr(end + 1);
  if (name.find_first_of("\\/") != std::string::npos) return false;
  if ((begin == 0 || is_separator_at(path, begin - 1)) && (rest.empty() || is_separator_at(rest, 0))) return true;
  const bool is_plain = begins_name(name) && name.find_first_not_of(std::string(kNameLetters) + "()") == name.npos;
  // If a letter or digit follows, as in %Y%m, assume a date format or URL escape unless the name has 3 or more
  // characters.
  if (!name_at_start(rest).empty()) return is_plain && name.size() >= 3;
  const auto is_of_name = [](char letter) { return is_word_letter(letter) || letter == '.' || letter == '-'; };
  return is_plain || (name.size() >= 3 && is_word_letter(name[0]) && std::ranges::all_of(name, is_of_name));
}

// Parses a batch file parameter, such as %~dp0, at the start of the text.
std::optional<PathVariable> batch_parameter(const std::string& text) {
  const std::size_t last = text.find_first_not_of("adfnpstxzADFNPSTXZ", 2);
  if (!text.starts_with("%~") || last == std::string::npos || text[last] < '0' || text[last] > '9') return std::nullopt;
  return PathVariable{text.substr(0, last + 1), {}, false};
}

// Parses %NAME% or a batch parameter at offset `at`. On Windows, any text up to the next percent sign is a name if that
// variable is set, as in ExpandEnvironmentStringsW.
std::optional<PathVariable> percent_variable(const std::string& path, std::size_t at) {
  const std::size_t end = path.find('%', at + 1);
  const std::string name = end == std::string::npos ? std::string() : path.substr(at + 1, end - at - 1);
  PathVariable variable{'%' + name + '%', name, kIsWindows};
  if (kIsWindows && !name.empty() && !variable_called(name).empty()) return variable;
  if (auto parameter = batch_parameter(path.substr(at))) return parameter;
  return !name.empty() && looks_like_variable(path, at, end) ? std::optional(variable) : std::nullopt;
}

// Parses a variable at the start of `text`: $NAME, ${NAME}, PowerShell's $env:NAME or MSBuild's $(NAME).
std::optional<PathVariable> dollar_variable(const std::string& text) {
  const bool is_bracketed = text.starts_with("${") || text.starts_with("$(");
  std::string_view inner = std::string_view(text).substr(is_bracketed ? 2 : 1);
  const bool is_of_powershell = inner.starts_with("env:") || inner.starts_with("Env:") || inner.starts_with("ENV:");
  if (is_of_powershell) inner.remove_prefix(4);
  if (is_bracketed ? inner.empty() || !is_word_letter(inner[0]) : !begins_name(inner)) return std::nullopt;
  const char closing = text[1] == '{' ? '}' : ')';
  // The name ends at the closing bracket, or at a shell operator as in ${NAME:-default}.
  const std::string after_name = closing + std::string(":#%=?+/\\");
  const std::string name(is_bracketed ? inner.substr(0, inner.find_first_of(after_name)) : name_at_start(inner));
  if (name.find_first_not_of("0123456789") == std::string::npos) return std::nullopt;
  const std::size_t last = is_bracketed ? text.find(closing) : text.size() - inner.size() + name.size() - 1;
  const std::string written = text.substr(0, last == std::string::npos ? last : last + 1);
  return PathVariable{written, name, !kIsWindows && (written == '$' + name || written == "${" + name + '}')};
}

// Parses the variable that begins at offset `at`, if any. On Windows, a $ inside a file name is an ordinary character,
// as in \\server\c$ and \\wsl$.
std::optional<PathVariable> variable_at(const std::string& path, std::size_t at) {
  if (path[at] == '%') return percent_variable(path, at);
  const bool is_letter = kIsWindows && at > 0 && !is_separator_at(path, at - 1);
  return path[at] == '$' && !is_letter ? dollar_variable(path.substr(at)) : std::nullopt;
}

// Returns the value of an environment variable in a path. Throws RefusedPath if the variable is unset or has another
// system's syntax; the message then suggests creating `literal`, the unexpanded path.
std::string value_of(const PathVariable& variable, const std::string& literal, const std::string& base) {
  std::string value = variable.is_of_this_system ? variable_called(variable.name) : std::string();
  if (!value.empty()) return value;
  const std::string right = kIsWindows ? '%' + variable.name + '%' : "${" + variable.name + '}';
  const std::string remedy = variable.is_of_this_system ? ", which is not set; set it, or replace it with its value"
                             : variable.name.empty()    ? ", which only a batch file expands; replace it with its value"
                                                        : "; on this system, write " + right;
  const auto whole = full_path(literal, base);
  throw RefusedPath("has the variable " + variable.written + remedy + ". If it is not meant as a variable, create " +
                    (whole ? *whole : literal) + " first");
}

bool exists_as_written(const std::string& path, const std::string& base) {
  const auto whole = full_path(path, base);
  const FileKind kind = whole ? kind_of_file(*whole) : FileKind::Missing;
  return kind != FileKind::Missing && kind != FileKind::Denied;
}

bool begins_with_home(const std::string& path) {
  return path.starts_with('~') && (path.size() == 1 || path.find_first_of(kSeparators) == 1);
}

// Expands the environment variables in a path, but keeps the name of an existing folder such as C:\$Recycle.Bin. A
// leading variable is expanded regardless, because a folder named %ProgramData% is never meant.
std::string with_variables_expanded(const std::string& path, const std::string& base) {
  std::string expanded;
  for (std::size_t at = 0; at < path.size();) {
    const auto variable = variable_at(path, at);
    if (!variable) {
      expanded += path[at++];
      continue;
    }
    const std::string literal = at == 0 ? path : expanded + path.substr(at, path.find_first_of(kSeparators, at) - at);
    const bool is_literal = at > 0 && exists_as_written(literal, base);
    expanded += is_literal ? variable->written : value_of(*variable, literal, base);
    at += variable->written.size();
  }
  return expanded;
}

template <class Expand>
std::string meant_by(const std::string& written, const Environment& environment, const std::string& base,
                     Expand expand) {
  const ProcessIdentity identity;
  const std::string path(without_line_end(written));
  const bool is_plain = path == written && !begins_with_home(path) && path.find_first_of("%$") == std::string::npos;
  if (path.empty() || is_plain || exists_as_written(written, base)) return written;
  if (!begins_with_home(path)) return expand(path, base);
  if (!environment.home) throw RefusedPath("begins with ~, and this user has no home folder; specify the full path");
  return *environment.home + expand('.' + path.substr(1), *environment.home).substr(1);
}

}  // namespace

std::optional<std::string> path_as_meant(const std::string& path, const Environment& environment) try {
  return meant_by(path, environment, {}, [](const std::string& as_it_is, const std::string&) { return as_it_is; });
} catch (const RefusedPath&) {
  return std::nullopt;
}

std::string expanded_path(const std::string& written, const Environment& environment, const std::string& base) {
  return meant_by(written, environment, base, with_variables_expanded);
}

std::string configured_path(const std::string& written, const Environment& environment, const std::string& base) {
  return resolved_path(expanded_path(written, environment, base), base);
}

std::string resolved_path(const std::string& path, const std::string& base) {
  auto whole = full_path(path, base);
  if (whole) return *std::move(whole);
  if (whole.error() == Error::PathNotFound)
    throw RefusedPath("is relative, and the current folder no longer exists", Error::PathNotFound);
  throw RefusedPath("is not a usable path; no name in it may end with a period or a space");
}

std::optional<std::string> former_state_folder(const std::string& folder, const std::string& base) {
  if (!kIsWindows || !folder.starts_with(R"(\\)")) return std::nullopt;
  const auto former = full_path(folder.substr(1), base.starts_with('\\') ? std::string() : base);
  const auto store_in = [](const std::string& each) { return kind_of_file(each + "/cluster.db"); };
  if (!former || store_in(*former) != FileKind::File || store_in(folder) != FileKind::Missing) return std::nullopt;
  return *former;
}

std::string unexpanded_variable_in(const std::string& path) {
  for (std::size_t at = 0; at < path.size(); ++at)
    if (const auto variable = variable_at(path, at); variable && !variable_called(variable->name).empty())
      return variable->written;
  return {};
}

}  // namespace clus::config
