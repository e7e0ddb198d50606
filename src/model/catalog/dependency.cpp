#include "model/catalog/dependency.hpp"

#include <algorithm>
#include <set>

#include "base/contains.hpp"
#include "base/text.hpp"

namespace clus::model {
namespace {

// A word is compared folded; the text of a resource is kept as it is.
struct Token {
  enum class Kind { End, And, Or, Open, Close, Resource, Bad };
  Kind kind = Kind::End;
  std::string text;
};

class Lexer {
 public:
  explicit Lexer(std::string_view text) : rest_(text) {}

  Token next() {
    while (!rest_.empty() && is_blank(rest_.front())) rest_.remove_prefix(1);
    if (rest_.empty()) return {};
    switch (rest_.front()) {
      case '(': return take_mark(Token::Kind::Open);
      case ')': return take_mark(Token::Kind::Close);
      case '[': return bracketed();
      case ']': return {Token::Kind::Bad, {}};
      default: return word();
    }
  }

 private:
  static bool is_blank(char c) { return c == ' ' || c == '\t'; }

  Token take_mark(Token::Kind kind) {
    rest_.remove_prefix(1);
    return {kind, {}};
  }

  Token bracketed() {
    const auto end = rest_.find(']');
    if (end == std::string_view::npos || end == 1) return {Token::Kind::Bad, {}};
    Token token{Token::Kind::Resource, std::string(rest_.substr(1, end - 1))};
    rest_.remove_prefix(end + 1);
    return token;
  }

  Token word() {
    const auto end = std::min(rest_.find_first_of(" \t()[]"), rest_.size());
    std::string text(rest_.substr(0, end));
    rest_.remove_prefix(end);
    const std::string folded = fold_case(text);
    if (folded == "AND") return {Token::Kind::And, {}};
    if (folded == "OR") return {Token::Kind::Or, {}};
    return {Token::Kind::Resource, std::move(text)};
  }

  std::string_view rest_;
};

class Parser {
 public:
  explicit Parser(std::string_view text) : lexer_(text) { advance(); }

  std::optional<Dependency> parse() {
    Dependency dependency;
    if (token_.kind == Token::Kind::End) return dependency;
    do {
      auto part = this->part(dependency.empty());
      if (!part) return std::nullopt;
      dependency.push_back(std::move(*part));
    } while (accept(Token::Kind::And));
    const bool bare_alternatives = bare_ && dependency.size() > 1;      // "a or b and c" could mean either
    if (token_.kind != Token::Kind::End || bare_alternatives) return std::nullopt;
    return dependency;
  }

 private:
  std::optional<std::vector<std::string>> part(bool first) {
    const bool open = accept(Token::Kind::Open);
    std::vector<std::string> resources;
    do {
      if (token_.kind != Token::Kind::Resource) return std::nullopt;
      resources.push_back(std::move(token_.text));
      advance();
      if (!open && !first && token_.kind == Token::Kind::Or) return std::nullopt;
    } while (accept(Token::Kind::Or));
    if (open && !accept(Token::Kind::Close)) return std::nullopt;
    bare_ = bare_ || (!open && resources.size() > 1);
    return resources;
  }

  bool accept(Token::Kind kind) {
    if (token_.kind != kind) return false;
    advance();
    return true;
  }

  void advance() { token_ = lexer_.next(); }

  Lexer lexer_;
  Token token_;
  bool bare_ = false;             // alternatives without brackets have been seen
};

class ConjunctionParser {
 public:
  explicit ConjunctionParser(std::string_view text) : lexer_(text) {}

  std::optional<Dependency> parse() {
    Dependency all;
    bool name_next = true;              // else a word, or the end
    std::size_t open = 0;
    for (Token token = lexer_.next(); token.kind != Token::Kind::End; token = lexer_.next()) {
      const bool begins = token.kind == Token::Kind::Resource || token.kind == Token::Kind::Open;
      if (begins != name_next) return std::nullopt;
      switch (token.kind) {
        case Token::Kind::Open: ++open; break;
        case Token::Kind::Close:
          if (open-- == 0) return std::nullopt;
          break;
        case Token::Kind::And: name_next = true; break;
        case Token::Kind::Resource:
          all.push_back({std::move(token.text)});
          name_next = false;
          break;
        default: return std::nullopt;
      }
    }
    const bool nothing = all.empty() && open == 0;
    if (open != 0 || (name_next && !nothing)) return std::nullopt;
    return all;
  }

 private:
  Lexer lexer_;
};

}  // namespace

std::optional<Dependency> parse_dependency(std::string_view text) { return Parser(text).parse(); }

std::optional<Dependency> parse_conjunction(std::string_view text) { return ConjunctionParser(text).parse(); }

std::vector<std::string> names_in(const Dependency& dependency) {
  std::vector<std::string> names;
  std::set<std::string_view> seen;
  for (const auto& part : dependency)
    for (const auto& name : part)
      if (seen.insert(name).second) names.push_back(name);
  return names;
}

bool has_name(const Dependency& dependency, const std::string& name) {
  return std::any_of(dependency.begin(), dependency.end(), [&](const auto& part) { return contains(part, name); });
}

bool add_name(Dependency& dependency, const std::string& name) {
  if (has_name(dependency, name)) return false;
  dependency.push_back({name});
  return true;
}

bool remove_name(Dependency& dependency, const std::string& name) {
  if (!has_name(dependency, name)) return false;
  for (auto& part : dependency) std::erase(part, name);
  std::erase_if(dependency, [](const auto& part) { return part.empty(); });
  return true;
}

std::string format_dependency(const Dependency& dependency) {
  std::string text;
  for (const auto& part : dependency) {
    const bool brackets = part.size() > 1;
    text += text.empty() ? "" : " and ";
    text += brackets ? "(" : "";
    for (std::size_t i = 0; i < part.size(); ++i) text.append(i == 0 ? "[" : " or [").append(part[i]) += ']';
    text += brackets ? ")" : "";
  }
  return text;
}

}  // namespace clus::model
