#include "notify/membership.hpp"

#include <algorithm>
#include <set>

#include "base/numbers.hpp"
#include "model/properties/property_list.hpp"

namespace clus::notify {

std::string membership_info(const Mirror& mirror) {
  std::set<unsigned long> up;
  for (const auto& [id, node] : mirror.all(ObjectType::Node))
    if (const auto number = stored_number(id); is_up(node) && number <= 0xFF) up.insert(number);
  std::string info = model::number_bytes(mirror.has_quorum() ? 1 : 0) + model::number_bytes(static_cast<std::uint32_t>(up.size()));
  for (const unsigned long number : up) info += static_cast<char>(number);
  info.resize(std::max(info.size(), kMembershipInfo));
  return info;
}

}  // namespace clus::notify
