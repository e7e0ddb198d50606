#include "model/ground/keys.hpp"

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/catalog/names.hpp"

namespace clus::model::keys {
namespace {

constexpr std::string_view kRunNodes = "run/node/", kRunGroups = "run/group/", kRunResources = "run/resource/";

std::string join(std::string_view a, std::string_view b) { return std::string(a).append(b); }

// Allocates once.
template <class... Parts>
std::string within(std::string_view cluster_id, const Parts&... rest) {
  const std::string_view parts[] = {"c/", cluster_id, "/", rest...};
  std::size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  std::string key(size, '\0');
  char* at = key.data();
  for (const std::string_view part : parts) at += part.copy(at, part.size());
  return key;
}

}  // namespace

std::string name(std::string_view cluster_name) { return join(kNames, name_key(cluster_name)); }
std::string host(std::string_view node_name) { return join(kHosts, name_key(node_name)); }
std::string alive(std::string_view machine_name) { return join("site/alive/", name_key(machine_name)); }
std::string arrived(std::string_view machine_name) { return join("site/arrived/", name_key(machine_name)); }
std::string shift(std::string_view machine_name) { return join(kShifts, name_key(machine_name)); }
std::string pulse(std::string_view machine_name) { return join(kPulses, name_key(machine_name)); }
std::string readiness(std::string_view machine_name) { return join(kReadiness, name_key(machine_name)); }
std::string fence(std::string_view machine_name) { return join(kFences, name_key(machine_name)); }
std::string agent_probes(std::string_view machine_name) { return join(kAgentProbes, name_key(machine_name)); }
std::string interfaces(std::string_view machine_name) { return join(kInterfaces, name_key(machine_name)); }
std::string cluster(std::string_view cluster_id) { return join(kClusters, cluster_id); }
std::string attempt(std::string_view attempt_id) { return join(kAttempts, attempt_id); }

std::string all_of_cluster(std::string_view cluster_id) { return within(cluster_id, ""); }
std::string_view cluster_of(std::string_view key) {
  const std::size_t end = key.starts_with("c/") ? key.find('/', 2) : std::string_view::npos;
  return end == std::string_view::npos ? std::string_view() : key.substr(2, end - 2);
}
std::string seq(std::string_view cluster_id) { return within(cluster_id, "seq"); }
std::string addresses(std::string_view block) { return join(kAddresses, block) + '/'; }
std::string addresses(std::string_view block, std::string_view cluster_id) { return join(addresses(block), cluster_id); }
std::string full_addresses(std::string_view block) { return join(kAddresses, block); }
std::string address_blocks(std::string_view cluster_id) { return within(cluster_id, "addresses"); }

std::string reg(std::string_view cluster_id, std::string_view path) {
  if (path.empty()) return within(cluster_id, "reg/.");
  const auto cut = path.rfind('\\');
  const auto parent = cut == std::string_view::npos ? std::string_view() : path.substr(0, cut);
  const auto child = cut == std::string_view::npos ? path : path.substr(cut + 1);
  return within(cluster_id, "reg/", fold_case(parent), "\x01", fold_case(child));
}

std::string reg_object(std::string_view cluster_id, ObjectKind kind, std::string_view id) {
  if (kind == ObjectKind::Cluster || id.find('\\') != std::string_view::npos) return reg(cluster_id, object_path(kind, id));
  return within(cluster_id, "reg/", folded_holder(kind), "\x01", fold_case(id));
}

std::string reg_objects(std::string_view cluster_id, ObjectKind kind) {
  return within(cluster_id, "reg/", folded_holder(kind), "\x01");
}

std::string reg_group(std::string_view cluster_id, const std::string& group_id) {
  return reg_object(cluster_id, ObjectKind::Group, group_id);
}

std::string reg_resource(std::string_view cluster_id, const std::string& resource_id) {
  return reg_object(cluster_id, ObjectKind::Resource, resource_id);
}
std::string reg_parameters(std::string_view cluster_id, const std::string& resource_id) {
  return reg_resource(cluster_id, resource_id + "\\Parameters");
}

std::string reg_children(std::string_view cluster_id, std::string_view path) {
  return within(cluster_id, "reg/", fold_case(path), "\x01");
}

std::vector<std::string> reg_subtree(std::string_view cluster_id, std::string_view path) {
  const std::string folded = fold_case(path);
  std::vector<std::string> prefixes;
  for (const char* part : {"reg/", "val/", "sec/"})
    for (const char separator : {'\x01', '\\'}) prefixes.push_back(within(cluster_id, part) + folded + separator);
  return prefixes;
}

std::string reg_below_objects(std::string_view cluster_id, ObjectKind kind) {
  std::string prefix = reg_objects(cluster_id, kind);
  prefix.back() = '\\';
  return prefix;
}

std::string reg_value(std::string_view cluster_id, std::string_view path, std::string_view value) {
  return within(cluster_id, "val/", fold_case(path), "\x01", fold_case(value));
}

std::string reg_values(std::string_view cluster_id, std::string_view path) {
  return within(cluster_id, "val/", fold_case(path), "\x01");
}

std::string reg_security(std::string_view cluster_id, std::string_view path) {
  return within(cluster_id, "sec/", fold_case(path), "\x01");
}

std::string batch(std::string_view cluster_id) { return within(cluster_id, "seq/batch"); }
std::string roll(std::string_view cluster_id) { return within(cluster_id, "members"); }
std::string indexes(std::string_view cluster_id) { return within(cluster_id, "index/"); }

std::string run_nodes(std::string_view cluster_id) { return within(cluster_id, kRunNodes); }
std::string run_groups(std::string_view cluster_id) { return within(cluster_id, kRunGroups); }
std::string run_resources(std::string_view cluster_id) { return within(cluster_id, kRunResources); }

std::string run_node(std::string_view cluster_id, std::uint32_t node) {
  const std::string digits = std::to_string(node);
  return within(cluster_id, kRunNodes, std::string(10 - digits.size(), '0'), digits);   // sorts by number
}

std::string run_group(std::string_view cluster_id, std::string_view group_id) {
  return within(cluster_id, kRunGroups, group_id);
}

std::string run_resource(std::string_view cluster_id, std::string_view resource_id) {
  return within(cluster_id, kRunResources, resource_id);
}

namespace {

constexpr std::size_t kTimeDigits = 16, kRankDigits = 4;

std::string digits(std::uint64_t number, std::size_t width) {
  const std::string text = std::to_string(number);
  return text.size() < width ? std::string(width - text.size(), '0') + text : text;
}

}  // namespace

std::string histories(std::string_view cluster_id) { return within(cluster_id, "history/"); }
std::string run_quorum(std::string_view cluster_id) { return within(cluster_id, "run/quorum"); }

std::string faults(std::string_view cluster_id) { return within(cluster_id, "faults"); }

std::string faults_of_create(std::string_view cluster_name) { return join(kCreateFaults, name_key(cluster_name)); }

std::string agenda(std::string_view cluster_id) { return within(cluster_id, "due/"); }

std::string agenda_until(std::string_view cluster_id, std::int64_t time_ms) {
  return agenda(cluster_id) + digits(static_cast<std::uint64_t>(time_ms) + 1, kTimeDigits);
}

std::string agenda_entry(std::string_view cluster_id, std::int64_t time_ms, std::uint32_t rank, std::string_view group_id) {
  return agenda(cluster_id) + digits(static_cast<std::uint64_t>(time_ms), kTimeDigits) + '/' + digits(rank, kRankDigits) +
         '/' + std::string(group_id);
}

std::int64_t agenda_time(std::string_view key) {
  const auto rank = key.rfind('/', key.rfind('/') - 1);
  return stored_number<std::int64_t>(key.substr(rank - kTimeDigits, kTimeDigits));
}

std::string agenda_group(std::string_view key) { return std::string(key.substr(key.rfind('/') + 1)); }

}  // namespace clus::model::keys
