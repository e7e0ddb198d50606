#include "runner/ip.hpp"

namespace clus::runner {

std::optional<Ip> Ip::parse(std::string_view text) {
  const auto address = text.find('\0') == std::string_view::npos ? parse_ip(std::string(text)) : std::nullopt;
  return address ? std::optional(Ip{*address}) : std::nullopt;
}

Ip Ip::next() const {
  Ip result = *this;
  for (std::size_t at = size(); at > 0 && ++result.bytes.at(at - 1) == 0;) --at;
  return result;
}

Subnet Subnet::of(const Ip& address, std::uint32_t prefix) { return {Ip{network_of(address, prefix)}, prefix}; }

std::optional<Subnet> Subnet::parse(std::string_view text) {
  const auto read = parse_prefixed(text);
  return read ? std::optional(of(Ip{read->address}, read->prefix)) : std::nullopt;
}

Ip Subnet::last() const {
  Ip address = first;
  for (std::uint32_t bit = prefix; bit < address.bits(); ++bit)
    address.bytes.at(bit / 8) |= static_cast<std::uint8_t>(0x80U >> (bit % 8));
  return address;
}

}  // namespace clus::runner
