#include "model/catalog/names.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/limit.hpp"
#include "base/text.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kMaxLabel = 63;    // MAX_CLUSTERNAME_LENGTH, a DNS label
constexpr std::size_t kMaxName = 255;
constexpr std::size_t kMaxNetbiosName = 15;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool may_stand_in_label(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit(c) || c == '-' || c == '_' ||
         static_cast<unsigned char>(c) >= 0x80;
}

std::string check_label(std::string_view label) {
  const std::size_t characters = to_utf16(label).size();
  if (label.empty()) return "a label is empty; remove the surplus dot";
  if (characters > kMaxLabel) return "a label has more than 63 characters";
  if (has_unseen(label)) return "a character is invisible (control, format, bidi or zero-width)";
  if (const auto wrong = std::find_if_not(label.begin(), label.end(), may_stand_in_label); wrong != label.end())
    return (*wrong == ' ' ? "a space" : "the character '" + std::string(1, *wrong) + "'") +
           " is not allowed in a name; give one name of letters, digits, hyphens and underscores";
  if (label.front() == '-' || label.back() == '-') return "a label begins or ends with a hyphen";
  return {};
}

struct Component {
  std::string_view type, value;
};

// Removes the first component from a distinguished name. A comma after a backslash or within quotes does not end it.
Component take_component(std::string_view& rest) {
  std::size_t end = 0;
  for (bool is_quoted = false; end < rest.size() && (is_quoted || rest[end] != ','); ++end) {
    if (rest[end] == '"') is_quoted = !is_quoted;
    else if (rest[end] == '\\') ++end;
  }
  const std::string_view text = rest.substr(0, end);
  rest.remove_prefix(std::min(end + 1, rest.size()));
  const std::size_t sign = text.find('=');
  if (sign == std::string_view::npos) return {};
  return {trimmed(text.substr(0, sign), " "), trimmed(text.substr(sign + 1), " ")};
}

}  // namespace

Result<std::string> check_name(std::string_view name, std::string& reason) {
  if (name.empty()) reason = "it is empty";
  else if (to_utf16(name).size() > kMaxName) reason = "it has more than 255 characters";
  else reason.clear();
  for (std::string_view rest = name; reason.empty();) {
    const auto label = first_label(rest);
    reason = check_label(label);
    if (label.size() == rest.size()) break;
    rest.remove_prefix(label.size() + 1);
  }
  const auto first = first_label(name);
  if (reason.empty() && std::all_of(first.begin(), first.end(), is_digit)) reason = "it has digits only; give a name with a letter, not a number or an address";
  if (!reason.empty()) return Error::InvalidName;
  return std::string(first);
}

char16_t first_unicode_space(std::string_view name) {
  for (const char16_t unit : to_utf16(name))
    if (const Invisible kind = invisible_kind(unit); kind == Invisible::Space || kind == Invisible::NonBreakingSpace) return unit;
  return 0;
}

Result<std::string> check_name_to_assign(std::string_view name, std::string& reason) {
  auto label = check_name(name, reason);
  const char16_t space = label ? first_unicode_space(name) : 0;
  if (space == 0) return label;
  reason = "a space (U+" + upper_ascii(hex_digits(space, 4)) + ") is not allowed in a name; type the name instead of pasting it";
  return Error::InvalidName;
}

Result<ClusterName> read_cluster_name(std::string_view text, std::string& reason) {
  std::string_view rest = text;
  const Component first = take_component(rest);
  const bool is_distinguished = same_folded(first.type, "CN");
  const std::string_view host = is_distinguished ? first.value : text;
  const auto label = check_name_to_assign(host, reason);
  if (!label && is_distinguished) reason = "its CN is not valid: " + reason;
  if (!label) return label.error();
  ClusterName name{*label, std::string(domain_of(host))};
  if (!is_distinguished || !name.domain.empty()) return name;
  std::string qualified = name.label;
  while (!rest.empty())
    if (const Component next = take_component(rest); same_folded(next.type, "DC")) qualified += '.' + std::string(next.value);
  if (std::string why; !check_name(qualified, why)) return name;  // DC components that are no DNS name give no domain
  name.domain = domain_of(qualified);
  return name;
}

std::string label_of_cluster(std::string_view text) {
  std::string reason;
  const auto name = read_cluster_name(text, reason);
  return name ? name->label : std::string(text);
}

std::string_view domain_of(std::string_view name) {
  if (name.ends_with('.')) name.remove_suffix(1);
  return name.substr(std::min(first_label(name).size() + 1, name.size()));
}

std::string qualified_name(std::string_view name, std::string_view domain) {
  const bool stays = name.empty() || domain.empty() || name.find('.') != std::string_view::npos;
  return stays ? std::string(name) : std::string(name) + '.' + std::string(domain);
}

Status check_object_name(std::string_view name) {
  const bool is_blank = name.find_first_not_of(' ') == std::string_view::npos;
  if (is_blank || has_unseen(name)) return Error::InvalidName;
  if (to_utf16(name).size() > kMaxObjectName)
    return limit::exceeded(Error::InvalidName, "The name has", limit::count(kMaxObjectName, "characters"), "Shorten it.");
  return {};
}

std::string name_key(std::string_view name) { return fold_case(first_label(name)); }

std::string netbios_name(std::string_view name) {
  const std::u16string whole = to_utf16(name_key(name));
  const auto cut = to_utf8(std::u16string_view(whole).substr(0, kMaxNetbiosName));
  return cut ? *cut : *to_utf8(std::u16string_view(whole).substr(0, kMaxNetbiosName - 1));   // not within a surrogate pair
}

bool may_be_shortened(std::string_view name) { return to_utf16(name).size() == kMaxNetbiosName; }

}  // namespace clus::model
