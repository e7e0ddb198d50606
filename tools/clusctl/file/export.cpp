// clusctl export
#include <cstdio>

#include "../outcomes.hpp"
#include "../text.hpp"
#include "actions.hpp"
#include "defaults.hpp"
#include "files.hpp"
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
    losses.push_back(std::string(noun_of(object.sort)) + " \"" + object.name + "\": " + joined(dropped, ", ") +
                     ". --secrets writes secrets, too.");
  });
}

// The hints of open_cluster() would make a state folder on a server of somebody else.
Cluster open_any_cluster(const std::string& name) {
  if (library_explains()) return open_cluster(name);
  Cluster cluster(OpenCluster(name.empty() ? nullptr : wide(name).c_str()));
  if (!cluster)
    throw failure(GetLastError(), "Run it as an administrator of the cluster, on a node or with --cluster NAME.");
  return cluster;
}

}  // namespace

int export_cluster(const Call& call) {
  Names losses;
  Object cluster = survey(open_any_cluster(call.cluster).get(), &losses);
  if (!call.has("--secrets")) drop_secrets(cluster, losses);
  condense(cluster);
  const std::string text = write_description(cluster);
  if (call.has("--output") && call.text("--output") != "-")
    write_file(call.text("--output"), text, call.has("--secrets"));
  else
    std::fputs(text.c_str(), stdout);
  std::fflush(stdout);
  for (const std::string& loss : losses) std::fprintf(stderr, "Left out of %s\n", one_line(loss).c_str());
  return kDone;
}

}  // namespace clusctl::file
