#include "model/state/nodes/machine_interfaces.hpp"

#include <cstdlib>

#include "model/keys.hpp"

namespace clus::model {
namespace {

// Lists with one entry for each address.
constexpr char kOwnAdapters[] = "Adapters", kOwnAddresses[] = "Addresses", kOwnPrefixes[] = "Prefixes";
constexpr char kOwnCarriers[] = "Carriers";

}  // namespace

std::string encode_interfaces(const std::string& machine, const std::vector<MachineAddress>& addresses) {
  std::vector<std::string> adapters, texts, prefixes, carriers;
  for (const MachineAddress& each : addresses) {
    adapters.push_back(each.adapter);
    texts.push_back(ip_text(each.address));
    prefixes.push_back(std::to_string(each.prefix));
    carriers.emplace_back(each.has_carrier ? "1" : "0");
  }
  Record record{machine, {}};
  record.set_list(kOwnAdapters, adapters);
  record.set_list(kOwnAddresses, texts);
  record.set_list(kOwnPrefixes, prefixes);
  record.set_list(kOwnCarriers, carriers);
  return encode(record);
}

std::optional<std::vector<MachineAddress>> interfaces_of_machine(Transaction& tx, const std::string& machine) {
  const auto record = tx.read(keys::interfaces(machine));
  if (!record) return std::nullopt;
  const auto adapters = record->list(kOwnAdapters), texts = record->list(kOwnAddresses);
  const auto prefixes = record->list(kOwnPrefixes), carriers = record->list(kOwnCarriers);
  const std::size_t count = adapters.size();
  if (texts.size() != count || prefixes.size() != count || carriers.size() != count) return std::nullopt;
  std::vector<MachineAddress> addresses;
  for (std::size_t i = 0; i < count; ++i) {
    const auto address = parse_ip(texts[i]);
    const auto prefix = static_cast<std::uint32_t>(std::strtoul(prefixes[i].c_str(), nullptr, 10));
    if (address && prefix != 0 && prefix <= address->bits())
      addresses.push_back({adapters[i], *address, prefix, carriers[i] == "1"});
  }
  return addresses;
}

}  // namespace clus::model
