// Implements `clusctl export`, which writes a cluster's configuration as a cluster file.
#include <algorithm>
#include <cstdio>
#include <set>
#include <utility>

#include "actions.hpp"
#include "checks.hpp"
#include "cluster/explanations.hpp"
#include "commands.hpp"
#include "computers.hpp"
#include "defaults.hpp"
#include "files.hpp"
#include "model/catalog/standard_types.hpp"
#include "possible_owners.hpp"
#include "printing/messages.hpp"
#include "printing/progress.hpp"
#include "printing/text.hpp"
#include "reader.hpp"
#include "survey.hpp"
#include "values.hpp"
#include "writer.hpp"

namespace clusctl::file {
namespace {

void drop_secrets(Object& cluster, Names& losses) {
  walk(cluster, [&](Object& object, Object&) {
    Names dropped;
    const auto drop_from = [&](Settings& settings, const std::string& path) {
      std::erase_if(settings, [&](const auto& each) {
        if (!is_secret(each.second, path)) return false;
        dropped.push_back(path.empty() ? each.second.name : path + '\\' + each.second.name);
        return true;
      });
    };
    drop_from(object.common, {});
    drop_from(object.own, {});
    for (auto& [folded, key] : object.registry) drop_from(key.values, key.path);
    if (dropped.empty()) return;
    losses.push_back(loss_of(object, joined(dropped, ", ") + ". --secrets writes secrets and arguments, too."));
  });
}

// Returns whether the file can name the group's node. It must not if the group waits for a node that can run it,
// because `apply` would start the group where it is.
bool may_name_node(const Object& cluster, const Object& group) {
  const auto waits = [](const Object& each) { return !each.offline && each.is_stopped; };
  return can_run_on(cluster, group, group.node) ||
         (can_be_on(cluster, group, group.node) && std::ranges::none_of(resources_in(group), waits));
}

// Repairs what Windows allows but `apply` would refuse, and records each case in `losses`: reserved or duplicate drive
// letters, disks without an ID, addresses on unknown networks, and owners that cannot run their group.
void drop_what_cannot_be_rebuilt(Object& cluster, Names& losses) {
  std::set<std::string> letters;
  walk(cluster, [&](Object& object, Object&) {
    if (!object.drive.empty() && (object.drive < "D" || !letters.insert(object.drive).second))
      losses.push_back(loss_of(object, "its drive letter " + std::exchange(object.drive, {}) + ", which is taken."));
    if ((object.sort == Sort::Volume || !object.drive.empty()) && !has_disk_id(object)) {
      put(object.own, text_setting("DiskIdGuid", '{' + object.id + '}'));
      put(object.own, number_setting("DiskIdType", 1));
      losses.push_back(loss_of(object, "the id of its disk, which it does not report. The file assigns one."));
    }
    if (!object.node.empty() && !may_name_node(cluster, object))
      losses.push_back(loss_of(object, "its node " + std::exchange(object.node, {}) + ", which cannot run it."));
    const std::string network = clus::model::is_address_type(object.type) ? text_of(object.own, "Network") : "";
    if (network.empty() || named(cluster.networks, network)) return;
    object.own.erase("NETWORK");
    losses.push_back(loss_of(object, "its Network \"" + network + "\", which the cluster does not have."));
  });
}

// Warns if the exported text fails `apply`'s validation, so that the user finds out before passing the file on.
void warn_if_refused(const std::string& text) {
  try {
    Object file = read_description(text);
    check_file(file);
  } catch (const Mistake& mistake) {
    warn("apply refuses this file until line " + std::to_string(mistake.line) + " is changed: " + mistake.path + ": " +
         mistake.what);
  }
}

// Opens a cluster through our library or Windows' clusapi.dll. The latter needs a different error hint, because those
// of open_cluster() are about simulated clusters.
Handle open_any_cluster(const std::string& name) {
  if (library_explains()) return open_cluster(name);
  try {
    return {nullptr, CLUS_OBJECT_CLUSTER, name};
  } catch (Failure& failed) {
    failed.hint = "Run it as an administrator of the cluster, on a node or with --cluster NAME.";
    throw;
  }
}

std::string text_of_export(Object cluster, bool has_secrets, Names& losses) {
  if (!has_secrets) drop_secrets(cluster, losses);
  drop_what_cannot_be_rebuilt(cluster, losses);
  condense(cluster);
  survey_computers(cluster);
  return write_description(cluster);
}

}  // namespace

std::string export_without_secrets(const std::string& cluster) {
  Names losses;
  return text_of_export(survey(open_cluster(cluster).cluster()), false, losses);
}

int export_cluster(const Call& call) {
  Names losses;
  Object cluster = [&] {
    const Progress progress("Reading the cluster");
    return survey(open_any_cluster(call.cluster).cluster(), &losses);
  }();
  const std::string text = text_of_export(std::move(cluster), call.has("--secrets"), losses);
  if (call.has("--output") && call.text("--output") != "-")
    write_private_file(call.text("--output"), text);
  else
    std::fputs(text.c_str(), stdout);
  std::fflush(stdout);
  for (const std::string& loss : losses) std::fprintf(stderr, "Omitted from %s\n", one_line(loss).c_str());
  warn_if_refused(text);
  return kDone;
}

}  // namespace clusctl::file
