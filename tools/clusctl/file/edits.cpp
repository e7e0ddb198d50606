// Commands that change a single item, such as a network or an affinity rule, without a cluster file. Most read the
// cluster's configuration, edit it and apply the result. The others call the Cluster API directly.
#include <algorithm>
#include <utility>

#include "../explanations.hpp"
#include "access.hpp"
#include "actions.hpp"
#include "applier.hpp"
#include "base/accounts.hpp"
#include "base/text.hpp"
#include "checks.hpp"
#include "format.hpp"
#include "merge.hpp"
#include "model/names.hpp"
#include "model/state/resources/standard_types.hpp"
#include "releases.hpp"
#include "survey.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

template <class Step>
int as_command(Step step) {
  try {
    step();
    return kDone;
  } catch (const Mistake& mistake) {
    throw Failure{kFailed, mistake.path.empty() ? mistake.what : mistake.path + ": " + mistake.what, {}};
  }
}

// Reads the cluster's configuration, lets `change(configuration, cluster handle)` edit it, and applies the result.
template <class Change>
int edit(const Call& call, Change change) {
  if (!has_test_interface())
    throw Failure{kFailed, "This command changes only the clusters of this project's library.", {}};
  const Handle cluster = open_cluster(call.cluster);
  const Object present = survey(cluster.cluster());
  Object wanted = present;
  return as_command([&] {
    change(wanted, cluster.cluster());
    check_references(wanted);
    merge(wanted, present, Rest::Goes);
    Applier(cluster.cluster(), wanted, {}).run();
  });
}

// Returns the object in `wanted` that the user named, or throws. Except for sets and rules, `word` may be an ID.
Object& object_named(Object& wanted, HCLUSTER cluster, Sort sort, const std::string& word) {
  const bool has_handle = sort != Sort::Set && sort != Sort::Rule;
  const std::string name = has_handle ? Opened(cluster, sort, word).ask_text(CLCTL_GET_NAME) : word;
  Object* found = nullptr;
  walk(wanted, [&](Object& each, Object&) {
    if (each.sort == sort && same_name(each.name, name)) found = &each;
  });
  if (!found) refuse({}, '"' + word + "\" is not a known " + noun_of(sort) + " that this command can change.");
  return *found;
}

Object take_out(Object& wanted, HCLUSTER cluster, Sort sort, const std::string& word) {
  Object taken = object_named(wanted, cluster, sort, word);
  walk(wanted, [&](Object& each, Object&) {
    for (Objects* some : {&each.networks, &each.resources, &each.volumes, &each.sets, &each.rules})
      std::erase_if(*some, [&](const Object& one) { return one.sort == sort && one.name == taken.name; });
  });
  return taken;
}

std::pair<std::string, std::string> name_and_value(const Call& call, const std::string& word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string::npos) throw WrongUsage{'"' + word + "\" is not NAME=VALUE", call.command->words};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

Setting setting_of_json(const Call& call, const std::string& word) {
  const auto [name, json] = name_and_value(call, word);
  try {
    return read_setting(name, parse_json(json), {});
  } catch (const Mistake& mistake) {
    throw WrongUsage{"the value of " + name + " " + mistake.what, call.command->words};
  }
}

void define(const Call& call, Object object, Objects& all) {
  object.members = call.texts("--group");
  for (const std::string& word : call.texts("--set")) {
    Setting setting = setting_of_json(call, word);
    if (const Rejection objection = judge(object, Scope::Common, setting); !objection.what.empty())
      refuse({}, setting.name + " " + objection.what);
    put(object.common, std::move(setting));
  }
  drop_defaults(object);
  std::erase_if(all, [&](const Object& each) { return same_name(each.name, object.name); });
  all.push_back(std::move(object));
}

OpenKey root_key(const Handle& cluster) { return Opened(cluster.cluster(), Sort::Cluster, {}).key(KEY_ALL_ACCESS); }

}  // namespace

int create_type(const Call& call) {
  const std::string name = call.word(0);
  const std::string display = call.has("--display-name") ? call.text("--display-name") : name;
  const std::string dll = call.has("--dll") ? call.text("--dll") : name + ".dll";
  const Handle cluster = open_cluster(call.cluster);
  check(CreateClusterResourceType(cluster.cluster(), wide(name).c_str(), wide(display).c_str(), wide(dll).c_str(),
                                  clus::model::kLooksAliveInterval_ms, clus::model::kIsAliveInterval_ms));
  return kDone;
}

int delete_type(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const DWORD result = DeleteClusterResourceType(cluster.cluster(), wide(call.word(0)).c_str());
  if (result == ERROR_DIR_NOT_EMPTY)
    throw failure(result, "Delete its resources first; clusctl resource list shows them.");
  if (result != ERROR_SUCCESS) fail_to_open(failure(result), cluster.cluster(), Kind::Type, call.word(0));
  return kDone;
}

int create_network(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER) {
    Object network{Sort::Network, call.word(0)};
    network.subnet = canonical_text(Sort::Network, "subnet", call.word(1));
    network.on_nodes = call.filled_list("--node");
    for (const Object& each : wanted.networks)
      if (each.subnet == network.subnet) refuse({}, "Network \"" + each.name + "\" already has this subnet.");
    wanted.networks.push_back(std::move(network));
  });
}

int delete_network(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    const std::string name = take_out(wanted, cluster, Sort::Network, call.word(0)).name;
    if (wanted.networks.empty()) refuse({}, "A cluster needs a network. Create another one first.");
    walk(wanted, [&](Object& each, Object&) {
      std::erase_if(each.interfaces, [&](const Object& link) { return link.name == name; });
      if (clus::model::is_address_type(each.type) && same_name(text_of(each.own, "Network"), name))
        refuse({}, "Resource \"" + each.name + "\" is on this network. Delete it first, or give it another Network.");
    });
  });
}

int set_address(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    const Settings properties =
        Opened(cluster, Sort::Interface, call.word(0)).properties(CLCTL_GET_RO_COMMON_PROPERTIES);
    for (Object& link : object_named(wanted, cluster, Sort::Node, text_of(properties, "Node")).interfaces) {
      if (link.name != text_of(properties, "Network")) continue;
      link.address = canonical_text(Sort::Interface, "address", call.word(1));
      if (call.has("--adapter")) link.adapter = call.text("--adapter");
    }
  });
}

int set_domain(const Call& call) {
  return edit(call,
              [&](Object& wanted, HCLUSTER) { wanted.domain = canonical_text(Sort::Cluster, "domain", call.word(0)); });
}

int set_access(const Call& call) {
  const std::string word = call.word(1);
  const auto is_meant = [&](const AccessLevel& level) { return same_name(word, level.word); };
  if (!same_name(word, "default") && std::none_of(std::begin(kAccessLevels), std::end(kAccessLevels), is_meant))
    throw WrongUsage{'"' + word + "\" is not full, read, none or default", call.command->words};
  return edit(call, [&](Object& wanted, HCLUSTER) {
    const std::string written = call.word(0);
    const auto account =
        same_name(word, "default") && written.find('\\') != std::string::npos
            ? clus::account_name(written, wanted.domain).value_or(written)  // may be from a former domain
            : usual_account(wanted, written, {});
    for (const AccessLevel& level : kAccessLevels) {
      std::erase_if(wanted.*level.accounts, [&](const std::string& each) { return same_name(each, account); });
      if (is_meant(level)) (wanted.*level.accounts).push_back(account);
    }
  });
}

int set_version(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    Object& node = object_named(wanted, cluster, Sort::Node, call.word(0));
    change_version(wanted, node, canonical_text(Sort::Node, "version", call.word(1)));
  });
}

int set_drive_letter(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    Object& disk = object_named(wanted, cluster, Sort::Resource, call.word(0));
    disk.drive = call.words.size() > 1 ? canonical_text(Sort::Resource, "drive", call.word(1)) : std::string();
    walk(wanted, [&](Object& each, Object&) {
      if (&each != &disk && !disk.drive.empty() && each.drive == disk.drive)
        refuse({}, "Disk \"" + each.name + "\" has this letter. Choose another one.");
    });
  });
}

int set_core(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    Object& resource = object_named(wanted, cluster, Sort::Resource, call.word(0));
    resource.core = !call.has("--off");
    if (!resource.core || !clus::model::is_name_type(resource.type)) return;
    put(resource.own, text_setting("Name", clus::model::netbios_name(wanted.name)));
    resource.own.emplace("DNSNAME", text_setting("DnsName", wanted.name));
  });
}

int add_volume(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    const Object disk = take_out(wanted, cluster, Sort::Resource, call.word(0));
    if (disk.type != kDiskType || disk.name == wanted.witness)
      refuse({}, "A Cluster Shared Volume must be a Physical Disk, and not the witness.");
    Object& volume = wanted.volumes.emplace_back(disk);
    volume.sort = Sort::Volume;
    volume.folder = call.text("--folder");
    volume.offline = false;
    volume.drive.clear();
    volume.needs.clear();
  });
}

int remove_volume(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const DWORD result =
      RemoveResourceFromClusterSharedVolumes(open_resource(cluster.cluster(), call.word(0)).resource());
  if (result != ERROR_IO_PENDING) check(result);
  return kDone;
}

int set_group_needs(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    Object& group = object_named(wanted, cluster, Sort::Group, call.word(0));
    group.needed_groups.assign(call.words.begin() + 1, call.words.end());
    group.needed_sets = call.texts("--needs-set");
  });
}

int define_set(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER) {
    Object set{Sort::Set, call.word(0)};
    set.needed_sets = call.texts("--needs-set");
    define(call, std::move(set), wanted.sets);
  });
}

int delete_set(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) {
    const std::string name = take_out(wanted, cluster, Sort::Set, call.word(0)).name;
    walk(wanted, [&](Object& each, Object&) {
      if (has_name(each.needed_sets, name))
        refuse({}, std::string("The ") + noun_of(each.sort) + " \"" + each.name +
                       "\" depends on this set. Change that first.");
    });
  });
}

int define_rule(const Call& call) {
  if (!call.has("--type")) throw WrongUsage{"--type is missing", call.command->words};
  return edit(call, [&](Object& wanted, HCLUSTER) {
    Object rule{Sort::Rule, call.word(0)};
    rule.type = canonical_text(Sort::Rule, "type", call.text("--type"));
    define(call, std::move(rule), wanted.rules);
  });
}

int delete_rule(const Call& call) {
  return edit(call, [&](Object& wanted, HCLUSTER cluster) { take_out(wanted, cluster, Sort::Rule, call.word(0)); });
}

int set_values(const Call& call) {
  std::vector<Setting> values;
  for (auto word = call.words.begin() + 1; word != call.words.end(); ++word) {
    const auto [name, text] = name_and_value(call, *word);
    values.push_back(call.has("--json") ? setting_of_json(call, *word) : text_setting(name, text));
  }
  const Handle cluster = open_cluster(call.cluster);
  const OpenKey key = create_key(root_key(cluster).get(), call.word(0));
  for (const Setting& value : values) write_value(key.get(), value);
  return kDone;
}

int delete_key_or_values(const Call& call) {
  const std::string path = call.word(0);
  const Handle cluster = open_cluster(call.cluster);
  const OpenKey root = root_key(cluster), key = open_key(root.get(), path, KEY_ALL_ACCESS);
  for (auto name = call.words.begin() + 1; name != call.words.end(); ++name)
    check(ClusterRegDeleteValue(key.get(), wide(*name).c_str()));
  if (call.words.size() > 1) return kDone;
  delete_key(root.get(), path);
  return kDone;
}

}  // namespace clusctl::file
