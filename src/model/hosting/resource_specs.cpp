#include "model/hosting/resource_specs.hpp"

#include "base/contains.hpp"
#include "base/format.hpp"
#include "base/health_check.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/private_values.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

constexpr char kNameType[] = "Network Name", kScriptType[] = "Generic Script";
constexpr int kDeepestName = 100;  // how many dependency levels are searched for a Network Name

std::string lines_of(const std::vector<std::string>& texts) {
  std::string lines;
  for (std::size_t i = 0; i < texts.size(); ++i) lines += (i == 0 ? "" : "\n") + texts[i];
  return lines;
}

std::string property_text(const Value& value) {
  const Record record{{}, {value}};
  switch (value.type) {
    case ValueType::Text:
    case ValueType::ExpandText:
      return record.text(value.name);
    case ValueType::Number:
      return std::to_string(record.number(value.name));
    case ValueType::BigNumber:
      return std::to_string(record.big(value.name));
    case ValueType::TextList:
      return lines_of(record.list(value.name));
    default:
      return to_hex(value.data);
  }
}

// Returns the writable private properties as strings, plus undeclared values if `takes_others`. As in control codes, a
// stored value of the wrong type counts as not set.
PropertyTexts property_texts(const PrivateValues& values, const Record& parameters, bool takes_others) {
  PropertyTexts texts;
  for (const Property& property : values.properties()) {
    if (!property.writable) continue;
    const Value* const stored = parameters.find(property.name);
    const bool fits = stored && stored->type == type_of(property.format);
    texts[property.name] = property_text(values.value(property, fits ? stored : nullptr));
  }
  for (const Value& value : parameters.values)
    if (takes_others && !value.name.empty() && !find_property(values.properties(), value.name))
      texts[value.name] = property_text(value);
  return texts;
}

// Returns whether an IP address is expected to come online: it is requested, and its last failure was not a start. An
// address that failed to start may belong to another machine.
bool is_expected_online(const Record& row) {
  const failover::Resource resource = running_in(row);
  return resource.wanted && resource.last_failure.in != failover::Failure::In::Start;
}

}  // namespace

ResourceSpecs::ResourceSpecs(Transaction& tx, const std::string& cluster_id)
    : tx_(tx), cluster_id_(cluster_id), graph_(tx, cluster_id, kResourceDependencies), addresses_(tx, cluster_id) {}

Record ResourceSpecs::row_of(const std::string& id) {
  return tx_.read(keys::run_resource(cluster_id_, id)).value_or(Record{});
}

Record ResourceSpecs::parameters_of(const std::string& id) {
  return tx_.read(keys::reg_parameters(cluster_id_, id)).value_or(Record{});
}

std::string ResourceSpecs::type_name(const std::string& id) {
  return tx_.read(keys::reg_resource(cluster_id_, id)).value_or(Record{}).text("Type");
}

ResourceSpec ResourceSpecs::of(const Record& key, failover::NodeNumber node) {
  const std::string& id = key.name;
  const StandardType* const type = find_standard_type(key.text("Type"));
  const Record parameters = parameters_of(id);
  ResourceSpec spec{.type = type ? type->name : key.text("Type")};
  spec.properties =
      property_texts(PrivateValues(tx_, cluster_id_, ObjectKind::Resource, key), parameters, spec.type == kScriptType);
  if (const Value* const check = parameters.find(kHealthCheckProperty);
      check && (spec.type == "Generic Service" || spec.type == "Generic Application"))
    spec.properties[kHealthCheckProperty] = property_text(*check);
  if (is_address_type(spec.type))
    add_address(spec, parameters, row_of(id), node);
  else if (const std::string name = spec.type == kNameType ? id : name_below(id, 0); !name.empty())
    spec.name = host_name(name);
  return spec;
}

std::optional<Subnet> ResourceSpecs::subnet(const Record& parameters) {
  if (!networks_) {
    networks_.emplace();
    for (auto& stored : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Network)))
      networks_->push_back(std::move(stored.second));
  }
  const std::string name = parameters.text("Network");
  for (const Record& network : *networks_)
    if (same_name(network.text("Name"), name) || same_name(network.name, name)) return subnet_of(network);
  return std::nullopt;
}

void ResourceSpecs::add_address(ResourceSpec& spec, const Record& parameters, const Record& row,
                                failover::NodeNumber node) {
  const std::string address = parameters.text("Address");
  if (const auto network = subnet(parameters))
    spec.network = ip_text(network->network) + '/' + std::to_string(network->prefix);
  if (spec.type == "IP Address" && wants_lease(spec)) spec.leased = address;
  const Taken taken = taken_in(row);
  spec.follows_another = node != 0 && taken.node != 0 && taken.node != node && taken.address == address;
}

std::string text_among(const PropertyTexts& texts, const std::string& name) {
  const auto found = texts.find(name);
  return found == texts.end() ? std::string() : found->second;
}

bool wants_lease(const ResourceSpec& spec) {
  if (spec.type == "IP Address") return text_among(spec.properties, "EnableDhcp") != "0";
  // An IPv6 Address has no EnableDhcp. An empty Address, or the bare network prefix, requests a dynamic address.
  const std::string address = text_among(spec.properties, "Address");
  return address.empty() || parse_ip(address) == parse_ip(spec.network.substr(0, spec.network.find('/')));
}

// Returns the DNS label for a Network Name's next start. After the cluster is renamed, that is the pending new name,
// because DnsName changes only once the resource is online.
std::string ResourceSpecs::label_to_take(const std::string& id) {
  const Record parameters = parameters_of(id);
  const std::string name = parameters.text("Name"), dns = parameters.text("DnsName");
  if (dns.empty()) return parameters.text("Name");
  const Record cluster = tx_.read(keys::cluster(cluster_id_)).value_or(Record{});
  const std::string coming = cluster.text(value::kNewName);
  const bool is_renamed = !coming.empty() && netbios_name(coming) == name && same_name(dns, cluster.text(value::kName));
  return is_renamed ? coming : dns;
}

bool ResourceSpecs::is_in_other_subnet(const std::string& id, const Record& row) {
  const Record group = tx_.read(keys::run_group(cluster_id_, row.text(value::kGroup))).value_or(Record{});
  return contains(addresses_.nodes_off_network(id), group.number(value::kOwner));
}

// Returns the IP addresses for a Network Name: those of its providers that are online or about to be, or else those of
// all its providers.
std::vector<std::string> ResourceSpecs::addresses_below(const std::string& id) {
  std::vector<std::string> running, others;
  const std::vector<std::string> providers = graph_.providers(id);
  for (const std::string& provider : providers) {
    if (!is_address_type(type_name(provider))) continue;
    const Record row = row_of(provider);
    const std::string taken = taken_in(row).address;
    const std::string address = taken.empty() ? parameters_of(provider).text("Address") : taken;
    const bool runs =
        (!taken.empty() || is_expected_online(row)) && (providers.size() == 1 || !is_in_other_subnet(provider, row));
    if (!address.empty()) (runs ? running : others).push_back(address);
  }
  return running.empty() ? others : running;
}

const HostName& ResourceSpecs::host_name(const std::string& id) {
  const auto [known, is_new] = names_.try_emplace(id);
  if (!is_new) return known->second;
  const Record row = row_of(id);
  const bool is_online = resource_state(row) == ResourceState::Online;
  const std::string taken = is_online ? taken_in(row).label : std::string();
  return known->second = {taken.empty() ? label_to_take(id) : taken, addresses_below(id)};
}

// Returns the ID of a Network Name on which the resource depends, preferring a direct provider, or an empty string.
// Tolerates dependency cycles, which registry writes can create.
std::string ResourceSpecs::name_below(const std::string& id, int depth) {
  const auto [known, is_new] = providers_.try_emplace(id);
  if (!is_new || depth == kDeepestName) return known->second;
  const std::vector<std::string> providers = graph_.providers(id);
  for (const std::string& provider : providers)
    if (same_name(type_name(provider), kNameType)) return known->second = provider;
  for (const std::string& provider : providers)
    if (const std::string name = name_below(provider, depth + 1); !name.empty()) return known->second = name;
  return {};
}

}  // namespace clus::model
