#include "survey.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "beyond_api.hpp"
#include "cluster/explanations.hpp"
#include "cluster/records.hpp"
#include "cluster/relations.hpp"
#include "defaults.hpp"
#include "format.hpp"
#include "membership.hpp"
#include "model/catalog/dependency.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/standard_types.hpp"
#include "opened.hpp"
#include "property_list/property_list.hpp"
#include "releases.hpp"
#include "settings.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

// Sends a control code, and returns the string at `offset` in the first returned value that has `syntax` (nullopt
// matches any). Returns "" if there is none, as for an offline disk.
std::string text_in_answer(const Opened& disk, DWORD code, std::optional<DWORD> syntax, std::size_t offset) {
  std::string answer;
  if (disk.receive(code, answer) != ERROR_SUCCESS) return {};
  const auto values = clus::property_list::read_value_list(answer);
  if (!values) return {};
  for (const auto& value : *values)
    if (value.syntax == syntax.value_or(value.syntax) && value.data.size() > offset)
      return clus::to_utf8(clus::property_list::text_in(value.data.substr(offset))).value_or("");
  return {};
}

std::string drive_of(const Opened& disk) {
  const std::string device = text_in_answer(disk, CLCTL_STORAGE_GET_DISK_INFO, CLUSPROP_SYNTAX_PARTITION_INFO,
                                            offsetof(CLUS_PARTITION_INFO, szDeviceName));
  if (device.size() == 2 && device[1] == ':') return clus::fold_case(device.substr(0, 1));
  return text_of(read_values(disk.key(KEY_READ).get()), "DriveLetter");
}

std::string folder_of(const Opened& volume) {
  const std::string path = text_in_answer(volume, CLCTL_STORAGE_GET_SHARED_VOLUME_INFO, std::nullopt,
                                          offsetof(CLUS_CSV_VOLUME_INFO, szVolumeFriendlyName));
  if (!path.empty()) return path.substr(path.rfind('\\') + 1);
  return text_of(read_values(volume.key(KEY_READ).get()), "SharedVolume");
}

// Returns the names that a control code reports, or none if this version of Windows does not know the code.
Names names_if_known(const Opened& opened, DWORD code) {
  std::string answer;
  const DWORD result = opened.receive(code, answer);
  if (result != ERROR_INVALID_FUNCTION) check(result);
  return texts_in(answer);
}

std::string first_of(const Names& names) { return names.empty() ? std::string() : names.front(); }

bool is_offline(bool is_wanted, CLUSTER_RESOURCE_STATE state, bool may_start) {
  return !is_wanted || (!may_start && (state == ClusterResourceOffline || state == ClusterResourceOfflinePending));
}

// Returns whether a resource of the group is offline although its own PersistentState is online and the group's is not.
// Only the group's status tells whether such a resource waits to start.
bool may_wait_to_start(const ReportedGroup& group) {
  const auto is_wanted = [](const Reported& each) { return number_of(each.common, "PersistentState") != 0; };
  return !is_wanted(group) && std::ranges::any_of(group.resources, [&](const ReportedResource& each) {
    return is_wanted(each) && each.state == ClusterResourceOffline;
  });
}

// Replaces the resource IDs in a group's dependencies with resource names.
void name_dependencies(Object& group) {
  std::map<std::string, std::string> names;  // resource names by case-folded ID
  for (const Object& resource : group.resources) names.emplace(clus::fold_case(resource.id), resource.name);
  for (Object& resource : group.resources)
    for (Names& part : resource.needs)
      for (std::string& id : part)
        if (const auto name = names.find(clus::fold_case(id)); name != names.end()) id = name->second;
}

bool has_exactly(const ReportedGroup& group, const Names& resources) {
  const std::set<std::string_view> names(resources.begin(), resources.end());
  return group.resources.size() == names.size() &&
         std::ranges::all_of(group.resources, [&](const ReportedResource& each) { return names.contains(each.name); });
}

class Survey {
 public:
  Survey(HCLUSTER cluster, Names* losses) : handle_(cluster), losses_(losses) {}

  Object run() {
    cluster_.name = name_of(handle_);
    const Settings properties = read_object(Opened(handle_, Sort::Cluster, {}), cluster_);
    read_part(cluster_, "its root key", [&] { drop_unchosen_level(handle_, cluster_); });
    read_part(cluster_, "its domain", [&] {
      cluster_.domain = clus::model::domain_of(Opened(handle_, Sort::Cluster, {}).ask_text(CLCTL_GET_FQDN));
    });
    read_quorum();
    for (const std::string& name : names_of(handle_, Kind::Node)) read_node(name);
    std::stable_sort(cluster_.nodes.begin(), cluster_.nodes.end(), [](const Object& a, const Object& b) {
      return clus::stored_number(a.id) < clus::stored_number(b.id);
    });
    for (const Object& node : cluster_.nodes)
      if (node.id == std::to_string(number_of(properties, "LowerQuorumPriorityNodeId")))
        cluster_.lower_priority_node = node.name;
    for (const std::string& name : names_of(handle_, Kind::Network)) read_network(name);
    for (const std::string& name : names_of(handle_, Kind::Interface))
      read_part({Sort::Interface, name}, "it", [&] { read_interface(name); });
    for (const std::string& name : names_of(handle_, Kind::Type)) read_type(name);
    read_groups();
    read_sets();
    read_rules();
    if (!has_name_resource_) cluster_.common.erase("ADMINACCESSPOINT");
    if (has_test_interface()) {
      const BeyondApi beyond(cluster_.name);
      cluster_.is_real = beyond.is_real();
      cluster_.faults = beyond.faults();
      beyond.read_access(cluster_);
      survey_membership(cluster_);
    }
    put_in_order();
    return std::move(cluster_);
  }

  Object read_set(const std::string& name) {
    const Opened opened(handle_, Sort::Set, name);
    Object set{Sort::Set, name};
    if (number_of(read_object(opened, set), "IsAvailabilitySet") != 0) lose(set, "its fault and update domains.");
    set.members = names_if_known(opened, CLCTL_GROUPSET_GET_GROUPS);
    set.needed_sets = names_if_known(opened, CLCTL_GROUPSET_GET_PROVIDER_GROUPSETS);
    std::ranges::sort(set.needed_sets);
    return set;
  }

  Object read_rule(const std::string& name) {
    const Opened opened(handle_, Sort::Rule, name);
    Object rule{Sort::Rule, name};
    rule.type = rule_type_word(number_of(read_object(opened, rule), "RuleType"));
    rule.members = names_if_known(opened, CLCTL_GROUPSET_GET_GROUPS);
    std::ranges::sort(rule.members);
    return rule;
  }

 private:
  void lose(const Object& object, const std::string& what) {
    if (losses_) losses_->push_back(loss_of(object, what));
  }

  // Calls `read`, and continues if a Windows cluster refuses that part, as when it cannot load a resource's DLL. With
  // our library, all errors are thrown.
  template <class Read>
  void read_part(const Object& object, const std::string& part, Read read) {
    try {
      read();
    } catch (const Failure& failed) {
      if (library_explains() || failed.code == RPC_S_SERVER_UNAVAILABLE) throw;
      if (failed.code != ERROR_INVALID_FUNCTION) lose(object, part + " cannot be read: " + failed.text);
    }
  }

  void keep(Object& object, Scope scope, const Settings& properties, bool reports_losses) {
    for (const auto& [folded, original] : properties) {
      Setting setting = original;
      const Rejection objection = judge(object, scope, setting);
      if (objection.what.empty())
        put(scope == Scope::Common ? object.common : object.own, std::move(setting));
      else if (objection.is_a_loss && reports_losses && lost_properties_.insert(folded).second)
        lose(object, "the property " + setting.name + " " + objection.what.substr(0, objection.what.find(';')) +
                         ". The same may hold for other objects.");
    }
  }

  // Reads an object's properties and registry keys. Returns the common properties unfiltered.
  Settings read_object(const Opened& opened, Object& object) {
    Settings properties = opened.properties(CLCTL_GET_COMMON_PROPERTIES);
    keep(object, Scope::Common, properties, true);
    if (object.sort != Sort::Resource && object.sort != Sort::Volume) {
      Settings read_only = opened.properties(CLCTL_GET_RO_COMMON_PROPERTIES);
      keep(object, Scope::Common, read_only, false);
      properties.merge(read_only);
    }
    if (object.sort != Sort::Set && object.sort != Sort::Rule) {
      read_part(object, "its private properties",
                [&] { keep(object, Scope::Private, opened.properties(CLCTL_GET_PRIVATE_PROPERTIES), true); });
      read_part(object, "its keys", [&] {
        const OpenKey key = opened.key(KEY_READ);
        for (const std::string& name : keys_of_programs(key.get(), object.sort))
          read_part(object, "its key " + name, [&] { read_tree(key.get(), name, name, object.registry); });
      });
    }
    drop_defaults(object);
    return properties;
  }

  void read_quorum() {
    constexpr DWORD kLongest = 32'768;  // buffer size in characters, enough for any name or path
    Wide name(kLongest, 0), device(kLongest, 0);
    DWORD cch_name = kLongest, cch_device = kLongest, type = 0;
    check(GetClusterQuorumResource(handle_, name.data(), &cch_name, device.data(), &cch_device, &type));
    const std::string path = narrow(device.c_str());
    cluster_.witness = narrow(name.c_str());
    if (type == CLUS_NODE_MAJORITY_QUORUM) cluster_.witness.clear();
    if (cluster_.witness.empty()) return;
    cluster_.witness_only = type == CLUS_LEGACY_QUORUM;
    const std::size_t behind_device = path.find('\\', path.starts_with("\\\\?\\") ? 4 : 0);
    cluster_.folder = behind_device == std::string::npos ? std::string() : path.substr(behind_device);
  }

  void read_node(const std::string& name) {
    const Opened opened(handle_, Sort::Node, name);
    Object node{Sort::Node, name};
    const Settings properties = read_object(opened, node);
    Names parts;
    for (const char* part : kVersionParts) parts.push_back(std::to_string(number_of(properties, part)));
    node.version = joined(parts, ".");
    check(read_text(node.id, [&](WCHAR* buffer, DWORD* cch) { return GetClusterNodeId(opened.node(), buffer, cch); }));
    const CLUSTER_NODE_STATE state = GetClusterNodeState(opened.node());
    if (state == ClusterNodeStateUnknown) check(GetLastError());
    node.state = state == ClusterNodeUp ? "" : state == ClusterNodePaused ? kPaused : kDown;
    cluster_.nodes.push_back(std::move(node));
  }

  void read_network(const std::string& name) {
    const Opened opened(handle_, Sort::Network, name);
    Object network{Sort::Network, name};
    const Settings properties = read_object(opened, network);
    network.id = opened.ask_text(CLCTL_GET_ID);
    if (number_of(properties, "AutoMetric") != 0) network.common.erase("METRIC");
    for (const std::string version : {"IPv4", "IPv6"}) {
      const Names addresses = texts_of(properties, version + "Addresses"),
                  prefixes = texts_of(properties, version + "PrefixLengths");
      for (std::size_t i = 0; i < std::min(addresses.size(), prefixes.size()); ++i) {
        const std::string subnet = addresses[i].substr(0, addresses[i].find('%')) + '/' + prefixes[i];
        if (network.subnet.empty() && parse_subnet(subnet))
          network.subnet = canonical_text(Sort::Network, "subnet", subnet);
        else
          lose(network, "its subnet " + subnet + ", because a network has one.");
      }
    }
    if (network.subnet.empty()) return lose(network, "it has no subnet.");
    cluster_.networks.push_back(std::move(network));
  }

  void read_interface(const std::string& name) {
    Object link{Sort::Interface, name};
    const Settings properties = read_object(Opened(handle_, Sort::Interface, name), link);
    const auto is_called = [&](const char* property) {
      return [wanted = text_of(properties, property)](const Object& each) { return same_name(each.name, wanted); };
    };
    const auto node = std::find_if(cluster_.nodes.begin(), cluster_.nodes.end(), is_called("Node"));
    const auto network = std::find_if(cluster_.networks.begin(), cluster_.networks.end(), is_called("Network"));
    if (node == cluster_.nodes.end() || network == cluster_.networks.end()) return;
    if (named(node->interfaces, network->name)) return lose(link, "its node has another interface on that network.");
    const clus::model::Subnet subnet = *parse_subnet(network->subnet);
    const std::string text = first_of(texts_of(properties, subnet.network.v6 ? "IPv6Addresses" : "IPv4Addresses"));
    const auto address = clus::parse_ip(text.substr(0, text.find('%')));
    if (address && subnet.contains(*address)) link.address = clus::ip_text(*address);
    // On Windows, the Adapter property is the hardware model, so take the adapter's name from the interface name.
    const std::string plain = node->name + " - ";
    link.adapter =
        name.starts_with(plain) && !library_explains() ? name.substr(plain.size()) : text_of(properties, "Adapter");
    link.name = network->name;
    node->interfaces.push_back(std::move(link));
    network->on_nodes.push_back(node->name);
  }

  void read_type(const std::string& name) {
    Object type{Sort::Type, name};
    read_part(type, "its properties", [&] {
      const Settings properties = read_object(Opened(handle_, Sort::Type, name), type);
      type.dll = text_of(properties, "DllName");
      type.display_name = text_of(properties, "Name");
    });
    cluster_.types.push_back(std::move(type));
  }

  Object read_resource(const Opened& opened, Sort sort, const std::string& name, bool may_start) {
    Object resource{sort, name};
    resource.id = opened.ask_text(CLCTL_GET_ID);
    resource.type = opened.ask_text(CLCTL_GET_RESOURCE_TYPE);
    const bool is_wanted = number_of(read_object(opened, resource), "PersistentState") != 0;
    const auto state = GetClusterResourceState(opened.resource(), nullptr, nullptr, nullptr, nullptr);
    resource.offline = same_name(name, cluster_.witness) ? !is_wanted && state == ClusterResourceOffline
                                                         : is_offline(is_wanted, state, may_start);
    resource.is_failed = state == ClusterResourceFailed;
    resource.is_stopped = state == ClusterResourceOffline;
    resource.owners = owners_unless_all(opened.resource());
    return resource;
  }

  Names owners_unless_all(HRESOURCE resource) const {
    HRESENUM list = ClusterResourceOpenEnum(resource, CLUSTER_RESOURCE_ENUM_NODES);
    if (!list || ClusterResourceGetEnumCount(list) != cluster_.nodes.size())
      return take_names(list, ClusterResourceEnum, ClusterResourceCloseEnum);
    ClusterResourceCloseEnum(list);
    return {};
  }

  void read_needs(const Opened& opened, Object& resource) {
    std::string expression;
    check(read_text(expression, [&](WCHAR* buffer, DWORD* cch) {
      return GetClusterResourceDependencyExpression(opened.resource(), buffer, cch);
    }));
    keep_needs(expression, resource);
  }

  void keep_needs(const std::string& expression, Object& resource) {
    if (auto needs = clus::model::parse_dependency(expression))
      resource.needs = *std::move(needs);
    else
      lose(resource, "its dependencies, " + expression);
  }

  void read_core(const Opened& opened, Object& resource) {
    const std::uint64_t flags = clus::property_list::number_in(opened.ask(CLCTL_GET_FLAGS));
    resource.core = (flags & CLUS_FLAG_CORE) != 0 && !same_name(resource.name, cluster_.witness);
    if (!resource.core || !clus::model::is_name_type(resource.type)) return;
    has_name_resource_ = true;
    // Name may hold a rename that has not taken effect yet, so use the cluster's current name.
    put(resource.own, text_setting("Name", clus::model::netbios_name(cluster_.name)));
  }

  void read_resources(const Names& names, bool may_start, Object& group) {
    for (const std::string& name : names) {
      const Opened opened(handle_, Sort::Resource, name);
      Object resource = read_resource(opened, Sort::Resource, name, may_start);
      read_needs(opened, resource);
      if (group.type == kCoreType) read_core(opened, resource);
      if (resource.type == kDiskType) resource.drive = drive_of(opened);
      if (resource.type != kDiskType && same_name(name, cluster_.witness)) cluster_.folder.clear();
      group.resources.push_back(std::move(resource));
    }
    name_dependencies(group);
  }

  Names names_of_volumes() const {
    return take_names(ClusterOpenEnum(handle_, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE), ClusterEnum, ClusterCloseEnum);
  }

  void read_volume(const std::string& name) {
    const Opened opened(handle_, Sort::Volume, name);
    Object volume = read_resource(opened, Sort::Volume, name, true);
    const Handle group = open_group(handle_, group_of(opened.resource()));
    volume.folder = folder_of(opened);
    volume.node = owner_of(group.group());
    if (resources_of(group.group()).size() > 1) lose(volume, "the other resources of its group.");
    if (CLUS_FIND_FUNCTION(OpenClusterGroupSet)) {
      read_part(volume, "the dependencies of its group", [&] {
        const Opened dependent(handle_, Sort::Group, group.name());
        for (const DWORD code : {CLUSCTL_GROUP_GET_PROVIDER_GROUPS, CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS})
          for (const std::string& provider : names_if_known(dependent, code))
            lose(volume, "the dependency of its group on \"" + provider + "\".");
      });
    }
    volume_of_group_[group.name()] = name;
    cluster_.volumes.push_back(std::move(volume));
  }

  // One enumeration decides which group each resource is in, so that a resource that changes its group meanwhile is
  // read exactly once. Windows lists Cluster Shared Volumes separately, so they are listed before and after it.
  void read_groups() {
    for (const std::string& name : names_of_volumes()) volumes_.insert(name);
    std::map<std::string, Names> contents = resources_by_group(handle_);
    for (const std::string& name : names_of_volumes()) volumes_.insert(name);
    for (const std::string& name : names_of(handle_, Kind::Group)) contents.try_emplace(name);
    std::map<std::string, ReportedGroup> reported;
    if (has_test_interface()) reported = BeyondApi(cluster_.name).groups();
    cluster_.groups.reserve(contents.size());
    for (const auto& [name, resources] : contents) {
      const auto group = reported.extract(name);
      if (group && is_ordinary(group.mapped()) && has_exactly(group.mapped(), resources))
        keep_group(group.mapped());
      else
        read_group(name, resources);
    }
    for (const Object& group : cluster_.groups)
      for (const Object& resource : group.resources) volumes_.erase(resource.name);
    for (const std::string& name : volumes_) read_volume(name);
  }

  // Returns whether the "group settings" reply describes this group completely. Core resources, the witness, disks and
  // shared volumes also need control codes, and so does a start that waits.
  bool is_ordinary(const ReportedGroup& group) const {
    const auto is_special = [&](const ReportedResource& each) {
      return each.type == kDiskType || same_name(each.name, cluster_.witness);
    };
    return group.type != ClusGroupTypeCoreCluster && group.type != ClusGroupTypeSharedVolume &&
           std::ranges::none_of(group.resources, is_special) && !may_wait_to_start(group);
  }

  // Copies the reported properties into `object`. Returns whether its PersistentState is online.
  bool keep_reported(const Reported& reported, Object& object) {
    keep(object, Scope::Common, reported.common, true);
    keep(object, Scope::Private, reported.own, true);
    drop_defaults(object);
    return number_of(reported.common, "PersistentState") != 0;
  }

  void keep_group(const ReportedGroup& reported) {
    Object& group = cluster_.groups.emplace_back(Object{Sort::Group, reported.name});
    group.type = group_type_word(reported.type);
    group.offline = !keep_reported(reported, group);
    group.node = reported.owner;
    group.owners = reported.owners;
    group.resources.reserve(reported.resources.size());
    for (const ReportedResource& each : reported.resources) {
      Object& resource = group.resources.emplace_back(Object{Sort::Resource, each.name});
      resource.id = each.id;
      resource.type = each.type;
      resource.offline = is_offline(keep_reported(each, resource), each.state, !group.offline);
      resource.is_failed = each.state == ClusterResourceFailed;
      resource.is_stopped = each.state == ClusterResourceOffline;
      resource.owners = each.owners;
      keep_needs(each.dependencies, resource);
    }
    name_dependencies(group);
  }

  void read_group(const std::string& name, const Names& resources) {
    const Opened opened(handle_, Sort::Group, name);
    const std::uint32_t type = number_of(opened.properties(CLCTL_GET_RO_COMMON_PROPERTIES), "GroupType");
    if (type == ClusGroupTypeSharedVolume) {
      if (resources.size() == 1) volumes_.insert(resources.front());
      return;
    }
    Object group{Sort::Group, name};
    group.type = group_type_word(type);
    const Settings properties = read_object(opened, group);
    group.offline = number_of(properties, "PersistentState") == 0;
    group.node = owner_of(opened.group());
    group.owners = preferred_owners(opened.group());
    if (CLUS_FIND_FUNCTION(OpenClusterGroupSet)) {
      read_part(group, "its dependencies", [&] {
        group.needed_groups = names_if_known(opened, CLUSCTL_GROUP_GET_PROVIDER_GROUPS);
        group.needed_sets = names_if_known(opened, CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS);
      });
    }
    const bool waits = (number_of(properties, "StatusInformation") & CLUSGRP_STATUS_WAITING_TO_START) != 0;
    read_resources(resources, !group.offline || waits, group);
    cluster_.groups.push_back(std::move(group));
  }

  void read_sets() {
    read_part(cluster_, "its group sets", [&] {
      for (const std::string& name : names_of_sets(handle_)) cluster_.sets.push_back(read_set(name));
    });
  }

  void read_rules() {
    read_part(cluster_, "its affinity rules", [&] {
      for (const std::string& name : names_of_rules(handle_)) cluster_.rules.push_back(read_rule(name));
    });
    // The group of a volume has another name in each cluster, so a file names the volume instead.
    for (Object& rule : cluster_.rules)
      std::erase_if(rule.members, [&](const std::string& group) {
        const auto volume = volume_of_group_.find(group);
        if (volume != volume_of_group_.end()) rule.member_volumes.push_back(volume->second);
        return volume != volume_of_group_.end();
      });
  }

  void put_in_order() {
    const Index index(cluster_);
    walk(cluster_, [&](Object& object, Object&) {
      const auto drop_unknown = [&](Sort sort, Names& names) {
        std::erase_if(names, [&](const std::string& name) {
          if (!index.find(sort, name)) lose(object, "its tie to \"" + name + "\".");
          return !index.find(sort, name);
        });
      };
      drop_unknown(Sort::Group, object.members);
      drop_unknown(Sort::Group, object.needed_groups);
      drop_unknown(Sort::Set, object.needed_sets);
    });
    walk(cluster_, [](Object& object, Object&) {
      for (Objects* each : {&object.networks, &object.interfaces, &object.types, &object.groups, &object.resources,
                            &object.volumes, &object.sets, &object.rules})
        sort_by_name(*each);
    });
    for (const char* type : {kStorageType, kCoreType})
      std::stable_partition(cluster_.groups.begin(), cluster_.groups.end(),
                            [&](const Object& each) { return each.type == type; });
    normalize(cluster_);
    fill_plain_defaults(cluster_);
  }

  HCLUSTER handle_;
  Names* losses_;
  Object cluster_;
  bool has_name_resource_ = false;
  std::set<std::string> lost_properties_;
  std::set<std::string> volumes_;                       // the names of the Cluster Shared Volumes
  std::map<std::string, std::string> volume_of_group_;  // the name of each volume, by the name of its group
};

}  // namespace

Object survey(HCLUSTER cluster, Names* losses) {
  constexpr int kAttempts = 10;
  for (int attempt = 1;; ++attempt) {
    try {
      if (losses) losses->clear();
      return Survey(cluster, losses).run();
    } catch (const Failure& failed) {
      // Begin again if an object was renamed or deleted after it was listed.
      if (!has_gone(failed.code) || attempt == kAttempts) throw;
    }
  }
}

Names names_of_sets(HCLUSTER cluster) {
  const auto open = CLUS_FIND_FUNCTION(ClusterGroupSetOpenEnum);
  if (!open) return {};
  const std::unique_ptr<std::remove_pointer_t<HGROUPSETENUM>, decltype(&ClusterGroupSetCloseEnum)> list(
      open(cluster), CLUS_FIND_FUNCTION(ClusterGroupSetCloseEnum));
  if (!list) throw failure(GetLastError());
  Names names(CLUS_FIND_FUNCTION(ClusterGroupSetGetEnumCount)(list.get()));
  for (DWORD i = 0; i < names.size(); ++i) {
    check(read_text(names[i], [&](WCHAR* buffer, DWORD* cch) {
      return CLUS_FIND_FUNCTION(ClusterGroupSetEnum)(list.get(), i, buffer, cch);
    }));
  }
  return names;
}

Names names_of_rules(HCLUSTER cluster) {
  if (!CLUS_FIND_FUNCTION(ClusterAffinityRuleControl)) return {};
  return names_if_known(Opened(cluster, Sort::Cluster, {}), CLCTL_ENUM_AFFINITY_RULE_NAMES);
}

Object survey_set(HCLUSTER cluster, const std::string& name) { return Survey(cluster, nullptr).read_set(name); }
Object survey_rule(HCLUSTER cluster, const std::string& name) { return Survey(cluster, nullptr).read_rule(name); }

std::string loss_of(const Object& object, const std::string& what) {
  return std::string(noun_of(object.sort)) + " \"" + object.name + "\": " + what;
}

std::string folder_of_volume(HCLUSTER cluster, const std::string& volume) {
  return folder_of(Opened(cluster, Sort::Volume, volume));
}

std::string name_of(HCLUSTER cluster) {
  std::string name;
  check(
      read_text(name, [&](WCHAR* buffer, DWORD* cch) { return GetClusterInformation(cluster, buffer, cch, nullptr); }));
  return name;
}

}  // namespace clusctl::file
