#include "api/testing/computer_json.hpp"

#include "base/contains.hpp"
#include "model/catalog/names.hpp"

namespace clus::api::testing {
namespace {

Status canonicalize_host(std::string& text, const model::Subnet& subnet) {
  if (text.empty()) return {};
  const auto address = parse_ip(text);
  if (!address || !subnet.contains(*address) || why_no_host(*address, subnet.prefix) != nullptr ||
      (*address == subnet.network && subnet.prefix + 1 < address->bits()))
    return refuse_argument(in_quotes(text) + " is not a host address in subnet " + subnet.text() + ".");
  text = ip_text(*address);
  return {};
}

Status add_adapter(const std::string& name, Json json, model::Computer& computer) {
  using Type = Parameter::Type;
  const Status checked = check_members(
      json, {{"subnet", Type::Text, true}, {"address", Type::Text}, {"gateway", Type::Text}, {"dhcp", Type::Flag}});
  if (!checked) return checked;
  if (!model::check_object_name(name) || !model::check_object_name(computer.name + " - " + name))
    return refuse_argument("Invalid adapter name " + in_quotes(name) + ".");
  const auto subnet = model::parse_subnet(json.value("subnet", ""));
  if (!subnet) return refuse_argument(in_quotes(json.value("subnet", "")) + " is not a subnet such as 10.0.0.0/24.");
  model::Adapter adapter{name, *subnet, json.value("address", ""), json.value("gateway", ""),
                         json.value("dhcp", false)};
  for (std::string* text : {&adapter.address, &adapter.gateway})
    if (const Status valid = canonicalize_host(*text, *subnet); !valid) return valid;
  for (const model::Adapter& other : computer.adapters)
    if (other.subnet == *subnet || same_folded(other.name, name))
      return refuse_argument("The adapters " + in_quotes(other.name) + " and " + in_quotes(name) +
                             " need different names and subnets.");
  computer.adapters.push_back(std::move(adapter));
  return {};
}

Status read_adapters(const Json& json, model::Computer& computer) {
  if (json.size() > model::kMostAdapters)
    return refuse_argument("A computer has at most " + std::to_string(model::kMostAdapters) + " adapters.");
  computer.adapters.clear();
  for (const auto& each : json.items())
    if (const Status added = add_adapter(each.key(), each.value(), computer); !added) return added;
  return {};
}

Status read_seen_disks(const Json& json, model::Computer& computer) {
  if (json.size() > model::kMostDisksOfComputer)
    return refuse_argument("A computer sees at most " + std::to_string(model::kMostDisksOfComputer) + " disks.");
  auto& disks = computer.disks.emplace();
  for (const Json& each : json) {
    const auto& text = each.get_ref<const std::string&>();
    const auto id = model::parse_disk_id(text);
    if (!id) return refuse_argument(in_quotes(text) + " is not a disk signature or GUID.");
    if (!contains(disks, *id)) disks.push_back(*id);
  }
  return {};
}

Status read_domain(const Json& json, model::Computer& computer) {
  const auto domain = json.get<std::string>();
  if (std::string why; !model::check_name(domain, why))
    return refuse_argument("The domain " + in_quotes(domain) + " is not a DNS name: " + why + ".");
  computer.domain = same_folded(domain, model::kWorkgroup) ? std::string() : domain;
  return {};
}

Status read_release(const Json& json, model::Computer& computer) {
  computer.release = find_release(json.is_string() ? json.get<std::string>() : json.dump());
  return computer.release ? Error::None : refuse_argument("The release must be " + offered_releases() + ".");
}

Status read_feature(const Json& json, model::Computer& computer) {
  const auto& word = json.get_ref<const std::string&>();
  computer.has_feature = same_folded(word, "Installed");
  if (computer.has_feature || same_folded(word, "Missing")) return {};
  return refuse_argument("The feature must be Installed or Missing.");
}

Status read_power(const Json& json, model::Computer& computer) {
  const auto& word = json.get_ref<const std::string&>();
  computer.is_off = same_folded(word, "Off");
  return computer.is_off || same_folded(word, "On") ? Error::None : refuse_argument("The power must be On or Off.");
}

Status read_features(const Json& json, model::Computer& computer) {
  computer.features.clear();
  return set_features(json, true, computer);
}

template <std::uint32_t model::Computer::*Size, std::uint32_t Most>
Status read_hardware(const Json& json, model::Computer& computer) {
  computer.*Size = json.get<std::uint32_t>();
  if (computer.*Size >= 1 && computer.*Size <= Most) return {};
  return refuse_argument("A computer has 1 to 2048 processors, and 1 to 50331648 MB of memory.");
}

struct DescriptionKey {
  const char* name;
  Parameter::Type type;
  Status (*read)(const Json&, model::Computer&);
};
constexpr DescriptionKey kDescriptionKeys[] = {
    {"domain", Parameter::Type::Text, read_domain},
    {"release", Parameter::Type::Code, read_release},
    {"feature", Parameter::Type::Text, read_feature},
    {"power", Parameter::Type::Text, read_power},
    {"adapters", Parameter::Type::NamedObjects, read_adapters},
    {"disks", Parameter::Type::Texts, read_seen_disks},
    {"processors", Parameter::Type::Number, read_hardware<&model::Computer::processors, 2'048>},
    {"memoryMb", Parameter::Type::Number, read_hardware<&model::Computer::memory_mb, 48U << 20U>},
    {"features", Parameter::Type::Texts, read_features},
};

}  // namespace

Parameters description_parameters() {
  Parameters parameters{{"membership", Parameter::Type::Text}};  // not stored with the other settings
  for (const DescriptionKey& key : kDescriptionKeys) parameters.push_back({key.name, key.type});
  return parameters;
}

Status read_description(const Json& arguments, model::Computer& computer) {
  for (const DescriptionKey& key : kDescriptionKeys) {
    if (!arguments.contains(key.name)) continue;
    if (const Status read = key.read(arguments.at(key.name), computer); !read) return read;
  }
  return {};
}

Json description_of(const model::Computer& computer) {
  Json json = Json::object();
  if (computer.domain) json["domain"] = computer.domain->empty() ? model::kWorkgroup : *computer.domain;
  if (computer.release) json["release"] = std::string(computer.release->name);
  if (!computer.has_feature) json["feature"] = "Missing";
  if (computer.is_off) json["power"] = "Off";
  for (const model::Adapter& each : computer.adapters) {
    Json& adapter = json["adapters"][each.name];
    adapter["subnet"] = each.subnet.text();
    if (!each.address.empty()) adapter["address"] = each.address;
    if (!each.gateway.empty()) adapter["gateway"] = each.gateway;
    if (each.dhcp) adapter["dhcp"] = true;
  }
  if (computer.disks) json["disks"] = disks_as_json(*computer.disks);
  if (computer.processors != 0) json["processors"] = computer.processors;
  if (computer.memory_mb != 0) json["memoryMb"] = computer.memory_mb;
  if (!computer.features.empty()) json["features"] = computer.features;
  return json;
}

Status set_features(const Json& names, bool is_installed, model::Computer& computer) {
  std::vector<std::string>& features = computer.features;
  for (const Json& each : names) {
    const auto& name = each.get_ref<const std::string&>();
    if (!model::check_object_name(name)) return refuse_argument(in_quotes(name) + " is not the name of a feature.");
    const auto found =
        std::ranges::find_if(features, [&](const std::string& other) { return same_folded(other, name); });
    if (same_folded(name, model::kClusteringFeature))
      computer.has_feature = is_installed;
    else if (is_installed && found == features.end())
      features.push_back(name);
    else if (!is_installed && found != features.end())
      features.erase(found);
    if (std::max(features.size(), names.size()) > model::kMostFeatures)
      return refuse_argument("A computer has at most " + std::to_string(model::kMostFeatures) + " features.");
  }
  return {};
}

const char* service_text(model::ClusterService service) {
  constexpr const char* kServices[] = {"Missing", "Disabled", "Stopped", "Running"};
  return kServices[static_cast<std::size_t>(service)];
}

Json disks_as_json(const std::vector<model::DiskId>& disks) {
  Json texts = Json::array();
  for (const model::DiskId& id : disks) texts.push_back(model::disk_id_text(id));
  return texts;
}

}  // namespace clus::api::testing
