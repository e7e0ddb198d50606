#include "runner/ip.hpp"

#include <arpa/inet.h>

#include <charconv>

namespace clus::runner {
namespace {

Ip with_host_bits(Ip address, std::uint32_t prefix, bool are_set) {
  for (std::size_t bit = prefix; bit < 8 * address.size(); ++bit) {
    const unsigned mask = 0x80U >> (bit % 8);
    std::uint8_t& byte = address.bytes.at(bit / 8);
    byte = static_cast<std::uint8_t>(are_set ? byte | mask : byte & ~mask);
  }
  return address;
}

}  // namespace

std::optional<Ip> Ip::parse(std::string_view text) {
  Ip address{.v6 = text.find(':') != std::string_view::npos};
  if (text.find('\0') != std::string_view::npos ||
      ::inet_pton(address.v6 ? AF_INET6 : AF_INET, std::string(text).c_str(), address.bytes.data()) != 1)
    return std::nullopt;
  return address;
}

std::string Ip::text() const {
  std::array<char, INET6_ADDRSTRLEN> buffer{};
  return ::inet_ntop(v6 ? AF_INET6 : AF_INET, bytes.data(), buffer.data(), buffer.size());
}

Ip Ip::next() const {
  Ip result = *this;
  for (std::size_t at = size(); at > 0 && ++result.bytes.at(at - 1) == 0;) --at;
  return result;
}

Subnet Subnet::of(const Ip& address, std::uint32_t prefix) { return {with_host_bits(address, prefix, false), prefix}; }

std::optional<Subnet> Subnet::parse(std::string_view text) {
  const std::size_t slash = text.find('/');
  const auto address = Ip::parse(text.substr(0, slash));
  if (!address || slash == std::string_view::npos) return std::nullopt;
  std::uint32_t prefix = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + slash + 1, end, prefix);
  if (error != std::errc() || stop != end || prefix > 8 * address->size()) return std::nullopt;
  return of(*address, prefix);
}

Ip Subnet::last() const { return with_host_bits(first, prefix, true); }

}  // namespace clus::runner
