#include "commands.hpp"

#include <algorithm>

#include "actions.hpp"
#include "format.hpp"

namespace clusctl::file {
namespace {

std::vector<Command> commands_of_files() {
  return {
      {"export",
       {},
       {},
       {{"--output", "FILE", "write to this file, not to the standard output"},
        {"--secrets", {}, "also write passwords, keys and tokens"}},
       "Describe the whole cluster as a file",
       "The file is JSON, and has only what differs from the defaults. This needs only Microsoft's functions, so "
       "clusctl.exe alone describes a cluster of Windows Servers. What is left out is told on the standard error.",
       export_cluster},
      {"apply",
       {},
       {{"FILE"}},
       {{"--dry-run", {}, "only show what would change"},
        {"--prune", {}, "also delete what the file does not have"},
        {"--json", {}, "print JSON"},
        {"--timeout", "MS", "give up when a group has not come to rest after so many milliseconds (default 60000)"}},
       "Make the cluster of a file, or change it to be so",
       "Prints a line for each change. A mistake in the file is told with its line, before anything is changed. FILE "
       "may be - for the standard input. --cluster gives the cluster another name than the file does.",
       apply_file},
      {"schema", {}, {}, {}, "Print the JSON schema of cluster files, for editors", {}, print_schema},
  };
}

std::vector<Command> commands_of_objects() {
  const Argument resource{"RESOURCE", Count::One, Kind::Resource};
  const Option groups{"--group", "GROUP", "one of its groups; once for each", true, Kind::Group};
  const Option sets{"--needs-set", "SET", "a group set that has to be ready first; once for each", true};
  return {
      {"node version",
       {},
       {{"NODE", Count::One, Kind::Node}, {"VERSION"}},
       {},
       "Set the version of Windows that a node tells, such as 10.0.17763",
       {},
       set_version},
      {"group needs",
       {},
       {{"GROUP", Count::One, Kind::Group}, {"OTHER", Count::Any, Kind::Group}},
       {sets},
       "Set the groups and group sets that a group waits for",
       "Without any, it waits for none.",
       set_group_needs},
      {"resource drive",
       {},
       {resource, {"LETTER", Count::Optional}},
       {},
       "Give a disk a drive letter, or none",
       {},
       set_drive_letter},
      {"resource core",
       {},
       {resource},
       {{"--off", {}, "make it an ordinary resource again"}},
       "Make a name or an address in the core group that of the cluster",
       {},
       set_core},
      {"type create",
       {},
       {{"NAME"}},
       {{"--dll", "FILE", "its resource DLL (default: NAME.dll)"}, {"--display-name", "TEXT", "what tools call it"}},
       "Make a resource type",
       {},
       create_type},
      {"type delete",
       {},
       {{"TYPE", Count::One, Kind::Type}},
       {},
       "Delete a resource type that has no resources",
       {},
       delete_type},
      {"network create",
       {},
       {{"NAME"}, {"SUBNET"}},
       {{"--node", "NODE", "only this node is on it; once for each, or with commas", true, Kind::Node}},
       "Make a simulated network, such as 10.0.2.0/24",
       {},
       create_network},
      {"network delete",
       {},
       {{"NETWORK", Count::One, Kind::Network}},
       {},
       "Delete a simulated network",
       {},
       delete_network},
      {"interface address",
       {},
       {{"INTERFACE", Count::One, Kind::Interface}, {"ADDRESS"}},
       {{"--adapter", "NAME", "also give its adapter another name"}},
       "Give a simulated interface another address",
       {},
       set_address},
      {"volume add",
       {},
       {resource},
       {{"--folder", "NAME", "its folder in C:\\ClusterStorage"}},
       "Make a disk a cluster shared volume",
       "The disk needs a DiskSignature or a DiskIdGuid.",
       add_volume},
      {"volume remove", {}, {resource}, {}, "Return a shared volume to the available storage", {}, remove_volume},
      {"groupset define",
       {},
       {{"NAME"}},
       {groups, sets, {"--set", "PROPERTY=NUMBER", "a property; once for each", true}},
       "Make a group set, or replace one",
       {},
       define_set},
      {"groupset delete", {}, {{"NAME"}}, {}, "Delete a group set; its groups stay", {}, delete_set},
      {"rule define",
       {},
       {{"NAME"}},
       {{"--type",
         "TYPE",
         "SameNode, DifferentNode, SameFaultDomain or DifferentFaultDomain",
         false,
         {},
         0,
         rule_type_words},
        groups,
        {"--set", "PROPERTY=NUMBER", "a property; once for each", true}},
       "Make an affinity rule, or replace one",
       {},
       define_rule},
      {"rule delete", {}, {{"NAME"}}, {}, "Delete an affinity rule", {}, delete_rule},
      {"registry set",
       {},
       {{"KEY"}, {"NAME=VALUE", Count::Any}},
       {{"--json", {}, "the values are JSON, as in a cluster file"}},
       "Make a key of the cluster registry, and set values",
       "Without --json every value is a text.\nclusctl registry set --json 'Agent\\Settings' Port=8080 "
       "'Hosts=[\"a\",\"b\"]'",
       set_values},
      {"registry delete",
       {},
       {{"KEY"}, {"NAME", Count::Any}},
       {},
       "Delete values, or a key with all below it",
       {},
       delete_key_or_values},
  };
}

std::string first_word(const Command& command) { return command.words.substr(0, command.words.find(' ')); }

void insert_behind(std::vector<Command>& all, const std::string& word, const Command& command) {
  const auto last =
      std::find_if(all.rbegin(), all.rend(), [&](const Command& each) { return first_word(each) == word; });
  all.insert(last.base(), command);
}

}  // namespace

void add_commands(std::vector<Command>& all) {
  std::string last = "dump";
  for (const auto& some : {commands_of_files(), commands_of_objects()})
    for (const Command& command : some) {
      const std::string word = first_word(command);
      const bool is_known =
          std::any_of(all.begin(), all.end(), [&](const Command& each) { return first_word(each) == word; });
      insert_behind(all, is_known ? word : last, command);
      last = word;
    }
}

Option group_type_option() {
  return {"--type", "TYPE", "such as FileServer or VirtualMachine", false, {}, 0, group_type_words};
}

std::uint32_t group_type_asked_for(const Call& call) {
  try {
    return group_type_number(canonical_text(Sort::Group, "type", call.has("--type") ? call.text("--type") : "Unknown"));
  } catch (const Mistake& mistake) {
    throw WrongUsage{mistake.what, call.command->words};
  }
}

}  // namespace clusctl::file
