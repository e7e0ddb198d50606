#include "object_ids.hpp"

#include <algorithm>

#include "base/guid_text.hpp"
#include "clusters.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

std::string name_among(const Json& objects, const std::string& word, const std::string& id) {
  std::string found = word;
  for (const Json& each : objects) {
    if (same_name(each.value("name", ""), word)) return word;
    if (same_name(each.value("id", ""), id)) found = each.value("name", "");
  }
  return found;
}

std::string group_name_for(const std::string& cluster, const std::string& word) {
  const auto id = clus::plain_guid(word);
  const Json stored = id ? stored_cluster(cluster, {"groups"}) : Json();
  return stored.is_null() ? word : name_among(stored.at("groups"), word, *id);
}

std::string node_names_for(const std::string& cluster, const std::string& list) {
  std::vector<std::string> names = split_at_commas(list);
  for (std::string& each : names) each = node_name_for(cluster, each);
  return joined(names, ",");
}

}  // namespace

std::string node_name_for(const std::string& cluster, const std::string& word) {
  const bool is_number = !word.empty() && word.find_first_not_of("0123456789") == std::string::npos;
  const Json stored = is_number ? stored_cluster(cluster) : Json();
  return stored.is_null() ? word : name_among(stored.at("nodes"), word, word);
}

Call with_names_for_ids(Call call) {
  const Command& command = *call.command;
  if (command.words.starts_with("computer ")) return call;  // these commands name computers, which have no node ID
  for (std::size_t i = 0; i < call.words.size(); ++i) {
    const Argument& argument = command.arguments[std::min(i, command.arguments.size() - 1)];
    std::string& word = call.words[i];
    if (argument.names == Kind::Node) word = node_name_for(call.cluster, word);
    if (argument.names == Kind::Group && argument.count == Count::Any) word = group_name_for(call.cluster, word);
  }
  for (auto& [name, values] : call.given) {
    const Option* const option = find_option(command.options, name);
    if (option == nullptr || !option->repeated) continue;
    for (std::string& value : values) {
      if (option->names == Kind::Node) value = node_names_for(call.cluster, value);
      if (option->names == Kind::Group) value = group_name_for(call.cluster, value);
    }
  }
  return call;
}

}  // namespace clusctl
