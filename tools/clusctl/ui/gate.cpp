#include "gate.hpp"

#include <array>

#include "base/guid.hpp"

namespace clusctl::ui {

std::string new_secret() {
  std::array<std::uint64_t, 4> numbers{};
  clus::SystemRandom().fill(numbers);
  std::string secret;
  for (const std::uint64_t number : numbers)
    for (unsigned shift = 0; shift < 64; shift += 4) secret += "0123456789abcdef"[(number >> shift) & 0xFU];
  return secret;
}

// Any port will do, because a tunnel may begin at another one.
bool is_from_own_page(const clus::net::Request& request) {
  const std::string name = request.host.substr(0, request.host.find(':'));
  if (name != "127.0.0.1" && name != "localhost") return false;
  return request.origin.empty() || request.origin == "http://" + request.host;
}

// Takes the same time wherever the first difference is.
bool has_secret(const clus::net::Request& request, const std::string& secret) {
  const std::string expected = "Bearer " + secret;
  if (request.authorization.size() != expected.size()) return false;
  volatile int difference = 0;
  for (std::size_t i = 0; i < expected.size(); ++i) difference = difference | (request.authorization[i] ^ expected[i]);
  return difference == 0;
}

}  // namespace clusctl::ui
