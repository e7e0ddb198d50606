#include "cim/wql/scanner.hpp"

#include <algorithm>

#include "base/text.hpp"

namespace clus::cim {
namespace {

bool is_digit(char sign) { return sign >= '0' && sign <= '9'; }

bool is_in_word(char sign) {
  return is_digit(sign) || (sign >= 'a' && sign <= 'z') || (sign >= 'A' && sign <= 'Z') || sign == '_' ||
         (sign & 0x80) != 0;
}

}  // namespace

Scanner::Scanner(std::string_view text) : text_(text) {
  if (text.size() > kLongestQuery)
    throw invalid_query("It is longer than " + std::to_string(kLongestQuery) + " bytes.");
}

std::string_view Scanner::rest() {
  at_ = std::min(text_.find_first_not_of(" \t\r\n\v\f", at_), text_.size());
  return text_.substr(at_);
}

bool Scanner::take(std::string_view token) {
  const std::string_view next = rest();
  if (!same_name(next.substr(0, token.size()), token)) return false;
  if (is_in_word(token[0]) && next.size() > token.size() && is_in_word(next[token.size()])) return false;
  at_ += token.size();
  return true;
}

void Scanner::expect(const std::string& token) {
  if (!take(token)) throw expected(token);
}

void Scanner::expect_end(const std::string& or_else) {
  if (!at_end()) throw expected(or_else + " or the end");
}

std::string Scanner::word(const std::string& what) {
  const std::string_view next = rest();
  std::string found(next.begin(), std::ranges::find_if_not(next, is_in_word));
  if (found.empty() || is_digit(found[0])) throw expected(what);
  at_ += found.size();
  return found;
}

std::optional<Value> Scanner::take_constant() {
  if (at_string()) return string(true);
  if (take("TRUE")) return true;
  if (take("FALSE")) return false;
  if (take("NULL")) return Value();
  const std::string_view next = rest();
  if (next.empty() || !(next[0] == '-' || next[0] == '+' || is_digit(next[0]))) return std::nullopt;
  std::string number(next.begin(), std::find_if(next.begin() + 1, next.end(),
                                                [](char sign) { return !is_in_word(sign) && sign != '.'; }));
  if (!read_number(number)) throw expected("a number");
  at_ += number.size();
  return number;
}

Value Scanner::constant() {
  if (auto found = take_constant()) return *std::move(found);
  throw expected("a number, a quoted string, TRUE, FALSE or NULL");
}

std::string Scanner::string(bool has_escapes) {
  if (!at_string()) throw expected("a quoted string");
  const char quote = text_[at_++];
  std::string value;
  for (; at_ < text_.size() && text_[at_] != quote; ++at_) {
    if (has_escapes && text_[at_] == '\\' && text_.substr(++at_, 1).find_first_of("\\\"'") != 0)
      throw invalid_query("The backslash at character " + std::to_string(to_utf16(text_.substr(0, at_)).size()) +
                          " escapes nothing. Write a backslash in a string twice.");
    value += text_[at_];
  }
  if (at_ == text_.size()) throw expected(std::string("the closing ") + quote);
  ++at_;
  return value;
}

Failure Scanner::expected(const std::string& what) {
  const std::string found = at_end() ? "the end" : excerpt(rest());
  return invalid_query("Expected " + what + " at character " +
                       std::to_string(to_utf16(text_.substr(0, at_)).size() + 1) + ", but found " + found + '.');
}

}  // namespace clus::cim
