// The commands that list shared volumes, group sets and affinity rules.
#include <algorithm>

#include "actions.hpp"
#include "cluster/records.hpp"
#include "printing/print.hpp"
#include "survey.hpp"
#include "tasks/parts.hpp"

namespace clusctl::file {
namespace {

int print_rows(const Call& call, const std::vector<Column>& columns, const Json& rows) {
  if (call.has("--json"))
    print_json(rows);
  else
    print_table(columns, rows);
  return kDone;
}

}  // namespace

int list_volumes(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  Json rows = read_volumes(cluster.cluster());
  for (Json& row : rows) row["folder"] = folder_of_volume(cluster.cluster(), row.at("name"));
  return print_rows(call, {{"Name", "name"}, {"State", "state"}, {"Owner", "owner"}, {"Folder", "folder"}}, rows);
}

int list_sets(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  Json rows = Json::array();
  for (const std::string& name : clus::tasks::sorted_names(names_of_sets(cluster.cluster()))) {
    Object set = survey_set(cluster.cluster(), name);
    std::ranges::sort(set.members);
    rows.push_back(Json::object({{"name", set.name}, {"groups", set.members}, {"needsSets", set.needed_sets}}));
  }
  return print_rows(call, {{"Name", "name"}, {"Groups", "groups"}, {"Needs", "needsSets"}}, rows);
}

int list_rules(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  Json rows = Json::array();
  for (const std::string& name : clus::tasks::sorted_names(names_of_rules(cluster.cluster()))) {
    const Object rule = survey_rule(cluster.cluster(), name);
    rows.push_back(Json::object({{"name", rule.name}, {"type", rule.type}, {"groups", rule.members}}));
  }
  return print_rows(call, {{"Name", "name"}, {"Type", "type"}, {"Groups", "groups"}}, rows);
}

}  // namespace clusctl::file
