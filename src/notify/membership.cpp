#include "notify/membership.hpp"

#include <algorithm>
#include <cstdlib>

#include "base/cluster_types.hpp"

namespace clus::notify {
namespace {

void put_number(std::string& out, std::uint32_t number) {
  for (int shift = 0; shift < 32; shift += 8) out += static_cast<char>(number >> shift);
}

}  // namespace

UpNodes up_nodes(const Mirror& mirror) {
  UpNodes numbers;
  for (const auto& [id, node] : mirror.all(ObjectType::Node))
    if (is_up(node)) numbers.push_back(static_cast<std::uint32_t>(std::strtoul(id.c_str(), nullptr, 10)));
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

std::string membership_info(const Mirror& mirror) {
  const UpNodes numbers = up_nodes(mirror);
  std::string bits(numbers.empty() ? 1 : numbers.back() / 8 + 1, '\0');
  for (const std::uint32_t number : numbers) bits[number / 8] = static_cast<char>(bits[number / 8] | 1 << number % 8);
  std::string info;
  put_number(info, mirror.has_quorum() ? 1 : 0);
  put_number(info, static_cast<std::uint32_t>(bits.size()));
  info += bits;
  info.resize(std::max(info.size(), kMembershipInfo));
  return info;
}

}  // namespace clus::notify
