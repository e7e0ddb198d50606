#include "model/state/nodes/machine_interfaces.hpp"

#include <algorithm>
#include <string_view>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

// Names of parallel lists in the stored row, with one entry per address.
constexpr char kOwnAdapters[] = "Adapters", kOwnAddresses[] = "Addresses", kOwnPrefixes[] = "Prefixes";
constexpr char kOwnCarriers[] = "Carriers";
// The stored list of probe results, with one entry per address: "-" if the address does not probe, or else "+" followed
// by a ProbeResult letter and address for each target, as in "+ A10.0.0.2 M10.0.0.3".
constexpr char kOwnProbes[] = "Probes";

std::string probes_in_words(const std::optional<ProbeResults>& probes) {
  if (!probes) return "-";
  std::string text = "+";
  for (const auto& [target, result] : *probes) text += std::string{' ', static_cast<char>(result)} + ip_text(target);
  return text;
}

std::optional<ProbeResults> parse_probes(const std::string& text) {
  if (!text.starts_with('+')) return std::nullopt;
  ProbeResults probes;
  for (std::size_t at = 2; at < text.size();) {
    const std::size_t end = std::min(text.find(' ', at + 1), text.size());
    const auto target = parse_ip(text.substr(at + 1, end - at - 1));
    const bool is_known = std::string_view("AFSMN").find(text[at]) != std::string_view::npos;
    if (target && is_known) probes.emplace(*target, static_cast<ProbeResult>(text[at]));
    at = end + 1;
  }
  return probes;
}

}  // namespace

std::string encode_interfaces(const std::string& machine, const std::vector<MachineAddress>& addresses) {
  std::vector<std::string> adapters, texts, prefixes, carriers, probes;
  for (const MachineAddress& each : addresses) {
    adapters.push_back(each.adapter);
    texts.push_back(ip_text(each.address));
    prefixes.push_back(std::to_string(each.prefix));
    carriers.emplace_back(each.has_carrier ? "1" : "0");
    probes.push_back(probes_in_words(each.probes));
  }
  Record record{machine, {}};
  record.set_list(kOwnAdapters, adapters);
  record.set_list(kOwnAddresses, texts);
  record.set_list(kOwnPrefixes, prefixes);
  record.set_list(kOwnCarriers, carriers);
  record.set_list(kOwnProbes, probes);
  return encode(record);
}

std::optional<std::vector<MachineAddress>> interfaces_of_machine(Transaction& tx, const std::string& machine) {
  const auto record = tx.read(keys::interfaces(machine));
  return record ? decode_interfaces(*record) : std::nullopt;
}

std::optional<std::vector<MachineAddress>> decode_interfaces(const Record& row) {
  const auto adapters = row.list(kOwnAdapters), texts = row.list(kOwnAddresses);
  const auto prefixes = row.list(kOwnPrefixes), carriers = row.list(kOwnCarriers);
  const std::size_t count = adapters.size();
  if (texts.size() != count || prefixes.size() != count || carriers.size() != count) return std::nullopt;
  std::vector<std::string> probes = row.list(kOwnProbes);
  probes.resize(count);
  std::vector<MachineAddress> addresses;
  for (std::size_t i = 0; i < count; ++i) {
    const auto address = parse_ip(texts[i]);
    const auto prefix = stored_number(prefixes[i]);
    if (address && prefix != 0 && prefix <= address->bits())
      addresses.push_back({adapters[i], *address, prefix, carriers[i] == "1", parse_probes(probes[i])});
  }
  return addresses;
}

}  // namespace clus::model
