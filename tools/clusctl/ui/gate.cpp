#include "gate.hpp"

#include <array>

#include "base/format.hpp"
#include "base/guid.hpp"

namespace clusctl::ui {

std::string new_secret() {
  std::array<std::uint64_t, 4> numbers{};
  clus::SystemRandom().fill(numbers);
  return clus::to_hex(clus::bytes_in(numbers));
}

bool is_from_own_page(const clus::net::Request& request) {
  // Ignore the port in the Host header, because an SSH tunnel may listen on a different port than the server.
  const std::string name = request.host.substr(0, request.host.find(':'));
  if (name != "127.0.0.1" && name != "localhost") return false;
  return request.origin.empty() || request.origin == "http://" + request.host;
}

bool has_secret(const clus::net::Request& request, const std::string& secret) {
  const std::string expected = "Bearer " + secret;
  if (request.authorization.size() != expected.size()) return false;
  // Compare in constant time, so that timing does not reveal how much of the secret was right.
  volatile int difference = 0;
  for (std::size_t i = 0; i < expected.size(); ++i) difference = difference | (request.authorization[i] ^ expected[i]);
  return difference == 0;
}

}  // namespace clusctl::ui
