#include "runner/permissions/ranges.hpp"

#include <fnmatch.h>

#include "base/format.hpp"

namespace clus::runner {

std::optional<AddressRange> AddressRange::parse(std::string_view text) {
  if (const std::size_t slash = text.find('/'); slash != std::string_view::npos) {
    const auto subnet = Subnet::parse(text);
    // Refuse host bits: whoever writes 10.0.0.5/24 may mean one address, not the whole subnet.
    if (!subnet || Ip::parse(text.substr(0, slash)) != subnet->first) return std::nullopt;
    return AddressRange{subnet->first, subnet->last()};
  }
  const std::size_t dash = text.find('-');
  const auto from = Ip::parse(text.substr(0, dash));
  const auto to = dash == std::string_view::npos ? from : Ip::parse(text.substr(dash + 1));
  if (!from || !to || from->v6 != to->v6 || *to < *from) return std::nullopt;
  return AddressRange{*from, *to};
}

std::string AddressRange::text() const {
  if (first == last) return first.text();
  for (std::uint32_t prefix = 0; prefix < 8 * first.size(); ++prefix) {
    const Subnet subnet = Subnet::of(first, prefix);
    if (subnet.first == first && subnet.last() == last) return subnet.text();
  }
  return first.text() + '-' + last.text();
}

std::optional<NamePattern> NamePattern::parse(std::string_view text) {
  constexpr std::size_t kLongestLabel = 63;
  const std::string lower = lower_ascii(text);
  if (lower.empty() || lower.size() > kLongestLabel || lower.starts_with('-') || lower.ends_with('-') ||
      lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-*?") != std::string::npos)
    return std::nullopt;
  return NamePattern{lower};
}

bool NamePattern::contains(const std::string& label) const { return ::fnmatch(lowered.c_str(), label.c_str(), 0) == 0; }

std::optional<std::string> label_of(std::string_view name) {
  const auto pattern = NamePattern::parse(name);
  // Refuse wildcards, and a name of digits alone, which resolvers would read as an IP address.
  if (!pattern || name.find_first_of("*?") != std::string_view::npos ||
      name.find_first_not_of("0123456789") == std::string_view::npos)
    return std::nullopt;
  return pattern->lowered;
}

}  // namespace clus::runner
