#pragma once
// The address ranges and name patterns of the allowlist.
#include <optional>
#include <string>
#include <string_view>

#include "runner/ip.hpp"

namespace clus::runner {

struct AddressRange {
  Ip first{}, last{};

  static constexpr char kExpected[] = "an address, FIRST-LAST, or a subnet such as 10.0.0.16/28 without host bits";
  static std::optional<AddressRange> parse(std::string_view text);
  std::string text() const;
  bool contains(const Ip& address) const { return first <= address && address <= last; }
  bool operator==(const AddressRange&) const = default;
};

// A pattern for host names, in which * matches any number of characters, and ? exactly one.
struct NamePattern {
  std::string lowered{};

  static constexpr char kExpected[] = "up to 63 letters, digits and hyphens, with * for any of them and ? for one";
  static std::optional<NamePattern> parse(std::string_view text);
  const std::string& text() const { return lowered; }
  bool contains(const std::string& label) const;
  bool operator==(const NamePattern&) const = default;
};

// Returns the name in lower case, or nothing if it is not a valid host name of a single label.
std::optional<std::string> label_of(std::string_view name);

}  // namespace clus::runner
