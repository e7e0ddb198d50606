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

// Returns the objects of a kind that has GUIDs as IDs. Empty for other kinds, and if the cluster cannot be read.
Json objects_of(const std::string& cluster, std::optional<Kind> kind) {
  constexpr std::pair<Kind, const char*> kLists[] = {{Kind::Group, "groups"},
                                                     {Kind::Resource, "resources"},
                                                     {Kind::Network, "networks"},
                                                     {Kind::Interface, "networkInterfaces"}};
  for (const auto& [each, list] : kLists)
    if (const Json stored = each == kind ? stored_cluster(cluster, {list}) : Json(); !stored.is_null())
      return stored.at(list);
  return Json::array();
}

// Replaces a GUID in a list of groups by the group's name, as cluster files need it. Any other GUID only loses its
// braces, so that it follows a rename.
std::string word_for_guid(const std::string& cluster, std::optional<Kind> kind, const std::string& word,
                          bool is_in_list) {
  const auto id = clus::plain_guid(word);
  const bool needs_name = is_in_list && kind == Kind::Group;
  if (!id || !(needs_name || word.starts_with('{'))) return word;
  const std::string name = name_among(objects_of(cluster, kind), word, *id);
  return needs_name || name == word ? name : *id;
}

// Splits the values of a repeatable option at commas, except where a value is the name of an existing object.
std::vector<std::string> split_names(const std::string& cluster, Kind kind, const std::vector<std::string>& values) {
  std::vector<std::string> names;
  for (const std::string& value : values) {
    const auto is_called_so = [&](const Json& each) { return same_name(each.value("name", ""), value); };
    const std::vector<std::string> parts = split_at_commas(value);
    if (parts.empty() || parts.front() == value || std::ranges::any_of(objects_of(cluster, kind), is_called_so))
      names.push_back(value);
    else
      names.insert(names.end(), parts.begin(), parts.end());
  }
  return names;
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
    word = argument.names == Kind::Node
               ? node_name_for(call.cluster, word)
               : word_for_guid(call.cluster, argument.names, word, argument.count == Count::Any);
  }
  for (auto& [name, values] : call.given) {
    const Option* const option = find_option(command.options, name);
    if (option == nullptr || !option->names) continue;
    const Kind kind = *option->names;
    if (option->repeated && (kind == Kind::Group || kind == Kind::Resource))
      values = split_names(call.cluster, kind, values);
    for (std::string& value : values)
      value = kind == Kind::Node && option->repeated ? node_names_for(call.cluster, value)
                                                     : word_for_guid(call.cluster, kind, value, option->repeated);
  }
  return call;
}

}  // namespace clusctl
