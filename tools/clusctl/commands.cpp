#include <iterator>

#include "actions.hpp"
#include "dll_hosting.hpp"
#include "fault_options.hpp"
#include "file/commands.hpp"
#include "run_report.hpp"
#include "ui/commands.hpp"
#include "value_text.hpp"
#include "wait_actions.hpp"

namespace clusctl {
namespace {

const Option kJson{"--json", {}, "print JSON"};
const Option kWait{"--wait", {}, "return when the change is complete"};
const Option kTimeout{"--timeout", "MS", "with --wait: give up after so many milliseconds (default 60000)"};
const Option kPrivate{"--private", {}, "the private properties, not the common ones"};
const Option kTypes{"--types", {}, "with the type of each value"};
const Option kAs{"--as",    "TYPE", "text, expand, texts, dword, long, word, qword, longlong, filetime or binary",
                 false,     {},     0,
                 type_words};
const std::vector<Option> kWaits{kWait, kTimeout};

const char* const kExits = "With --wait the exit status is 2 when the time is up; the change then goes on by itself.";

// list, show, get and set, as every kind of object has them.
void add_common(std::vector<Command>& all, const std::string& noun, Kind kind, const std::string& nouns,
                const std::string& shown) {
  const std::string name = noun == "type" ? "TYPE" : noun == "interface" ? "INTERFACE" : info(kind).noun;
  std::string upper = name;
  for (char& letter : upper) letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  const Argument object{upper, Count::One, kind};
  all.push_back({noun + " list", {}, {}, {kJson}, "List the " + nouns, {}, list_objects, kind});
  all.push_back({noun + " show",
                 {},
                 {object},
                 {kJson},
                 "Show one " + std::string(info(kind).noun) + shown,
                 {},
                 show_object,
                 kind});
  all.push_back({noun + " get",
                 {},
                 {object, {"PROPERTY", Count::Any}},
                 {kPrivate, kTypes, kJson},
                 "Show properties",
                 "With names of properties, only their values are printed, each on a line.",
                 get_properties,
                 kind});
  all.push_back({noun + " set",
                 {},
                 {object, {"PROPERTY=VALUE", Count::Several}},
                 {kPrivate, kAs},
                 "Set properties",
                 "All of them are set, or none. A property that holds several texts takes them as a JSON array, "
                 "'[\"a\",\"b\"]'. A "
                 "private property that is new becomes a number if its value reads as one, and a text otherwise. --as "
                 "states the type of all values.",
                 set_properties,
                 kind});
}

std::vector<Command> general_commands() {
  return {
      {"show",
       {},
       {},
       {kJson},
       "Show the whole cluster",
       "Shows the quorum, and nodes with their votes, groups, resources and networks with their states. A cluster "
       "without quorum "
       "is shown as its state folder has it, and the exit status is 1.",
       show_all},
      {"watch",
       {},
       {},
       {kJson,
        {"--count", "N", "end after N events", false, {}, 1},
        {"--timeout", "MS", "end when nothing has happened for so many milliseconds"}},
       "Show what happens, while it happens",
       "Prints a line for each event until Ctrl+C; with --json an object for each. Exit status: 0 after N events or "
       "Ctrl+C, 2 when "
       "nothing came in time, 3 when the cluster was destroyed.",
       watch},
      {"dump",
       {},
       {{"KEY", Count::Optional}},
       {},
       "Show the cluster registry as text",
       "Shows a key, or the root, with its values and all that is below it.",
       dump},
      {"run",
       {},
       {{"COMMAND", Count::Several}},
       {{"--from", "FILE", "make the cluster of this file first, as apply does"},
        {"--node", "NODE", "make a cluster of these nodes first; once for each, or with commas", true},
        {"--ip", "ADDRESS/PREFIX", "an address of that cluster, 10.0.0.10/24", true},
        {"--resource-dll", "TYPE=FILE", "let this resource DLL run the resources of the type; once for each", true},
        {"--instant", {}, "nothing takes time, so nothing is pending (CLUSAPI_INSTANT=1)"},
        {"--no-preload", {}, "do not make the command load the cluster libraries of clusctl"},
        {"--keep", "WHEN", "keep the folder: failed (default), always or never", false, {}, 0, keep_words}},
       "Run a command with clusters of its own",
       "The command, and what it starts, sees an empty state folder that nobody else uses (CLUSAPI_STATE_DIR), or one "
       "with a new "
       "cluster of the named nodes. --cluster names that cluster (default C1). The folder is deleted when the command "
       "has "
       "ended, also when clusctl is interrupted or killed. When the command fails, the end of the log is shown and the "
       "folder is kept.\n"
       "The exit status is that of the command, 128 and the number of the signal that ended it, 127 when it is not "
       "found, and "
       "126 when it cannot be started. Signals are passed on to it.",
       run_command,
       Kind::Cluster,
       false,
       true},
  };
}

std::vector<Command> cluster_commands() {
  std::vector<Command> all{
      {"cluster list", {}, {}, {kJson}, "List the clusters of this computer", {}, list_clusters},
      {"cluster create",
       {},
       {{"NAME"}},
       {{"--node", "NODE", "a node; once for each, or with commas", true},
        {"--ip", "ADDRESS/PREFIX", "an address of the cluster, 10.0.0.10/24 or fd00::10/64", true},
        {"--distributed", {}, "a distributed name, which has the addresses of the nodes"}},
       "Form a cluster of nodes",
       "Ends when a majority of the nodes is up. What has not gone well is told on the standard error; the cluster is "
       "there "
       "nevertheless.",
       create_cluster},
      {"cluster destroy",
       {},
       {{"NAME", Count::One, Kind::Cluster}},
       {{"--force", {}, "also when it has no quorum"}},
       "Delete a cluster with all that it has",
       {},
       destroy_cluster},
      {"cluster rename",
       {},
       {{"NEW"}},
       {},
       "Give the cluster another name",
       "A cluster with a Network Name resource takes the name when that comes online again.",
       rename_object},
      {"cluster get",
       {},
       {{"PROPERTY", Count::Any}},
       {kPrivate, kTypes, kJson},
       "Show properties",
       "With names of properties, only their values are printed, each on a line.",
       get_properties},
      {"cluster set",
       {},
       {{"PROPERTY=VALUE", Count::Several}},
       {kPrivate, kAs},
       "Set properties",
       "All of them are set, or none.",
       set_properties},
  };
  return all;
}

std::vector<Command> node_commands() {
  const Argument node{"NODE", Count::One, Kind::Node};
  std::vector<Command> all;
  add_common(all, "node", Kind::Node, "nodes with their states and votes", " with its groups");
  const std::vector<Command> own{
      {"node add", {}, {{"NODE"}}, {}, "Add a computer to the cluster as a node", {}, add_node},
      {"node evict",
       {},
       {node},
       {},
       "Remove a node from the cluster",
       "Its groups move to other nodes first.",
       evict_node},
      {"node pause",
       {},
       {node},
       {{"--drain", {}, "its groups leave it"}, kWait, kTimeout},
       "Pause a node: it keeps its groups, and takes no others",
       kExits,
       pause_node},
      {"node resume",
       {},
       {node},
       {{"--failback", {}, "groups that have left it come back, as their policies say"}, kWait, kTimeout},
       "Resume a paused node",
       kExits,
       resume_node},
      {"node down",
       {},
       {node},
       {{"--graceful", {}, "it hands its vote over, and stays if the quorum would be lost"}, kWait, kTimeout},
       "Fault: take a node away, with all that runs there",
       "It stays down until \"clusctl node up\", or until its machine reboots. Its groups start on other nodes.",
       lose_node},
      {"node up",
       {},
       {node},
       {{"--force", {}, "the cluster runs with the nodes that are up, also as a minority"}, kWait, kTimeout},
       "Bring a lost node back",
       "Groups that prefer it and may fail back do so.",
       bring_node_back},
  };
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

std::vector<Command> group_commands() {
  const Argument group{"GROUP", Count::One, Kind::Group}, node{"NODE", Count::Optional, Kind::Node};
  std::vector<Command> all;
  add_common(all, "group", Kind::Group, "groups with their states and owners",
             " with its resources and preferred owners");
  const std::vector<Command> own{
      {"group create",
       {},
       {{"NAME"}},
       {{"--owner", "NODE", "a node that it prefers, the best first", true, Kind::Node}, file::group_type_option()},
       "Make an empty group",
       {},
       create_group},
      {"group delete",
       {},
       {group},
       {{"--force", {}, "also with its resources, online or not"}},
       "Delete a group",
       {},
       delete_group},
      {"group online",
       "start",
       {group, node},
       kWaits,
       "Bring a group online, where it is or on a node",
       kExits,
       online_group},
      {"group offline", "stop", {group}, kWaits, "Take a group offline", kExits, offline_group},
      {"group move", {}, {group, node}, kWaits, "Move a group to a node, or to the best one", kExits, move_group},
      {"group owners",
       {},
       {group},
       {{"--set", "NODE", "prefer these, the best first; once for each, or with commas", true, Kind::Node},
        {"--add", "NODE", "prefer it, too, behind the others", true, Kind::Node},
        {"--remove", "NODE", "prefer it no more", true, Kind::Node},
        {"--clear", {}, "prefer none"},
        kJson},
       "Show or set the nodes that a group prefers",
       {},
       group_owners},
      {"group rename", {}, {group, {"NEW"}}, {}, "Give a group another name", {}, rename_object, Kind::Group},
  };
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

std::vector<Command> resource_commands() {
  const Argument resource{"RESOURCE", Count::One, Kind::Resource};
  std::vector<Command> all;
  add_common(all, "resource", Kind::Resource, "resources with their states, groups and types",
             " with its possible owners and dependencies");
  const std::vector<Command> own{
      {"resource create",
       {},
       {{"NAME"}},
       {{"--group", "GROUP", "the group that it belongs to", false, Kind::Group},
        {"--type", "TYPE", "its type, such as \"Generic Application\"", false, Kind::Type},
        {"--needs", "RESOURCE", "another one that has to be online first", true, Kind::Resource}},
       "Make a resource in a group",
       "It is offline. \"clusctl type list\" shows the types that there are.",
       create_resource},
      {"resource delete", {}, {resource}, {}, "Delete a resource that is offline", {}, delete_resource},
      {"resource online",
       "start",
       {resource},
       kWaits,
       "Bring a resource online, with all that it needs",
       kExits,
       online_resource},
      {"resource offline",
       "stop",
       {resource},
       kWaits,
       "Take a resource offline, with all that need it",
       kExits,
       offline_resource},
      {"resource restart",
       {},
       {resource},
       kWaits,
       "Take a resource offline and online again, with all that need it",
       kExits,
       restart_resource},
      {"resource fail",
       {},
       {resource},
       kWaits,
       "Fault: let a resource fail as if by itself",
       "It is started again, or its group fails over, as its properties say.",
       fail_resource},
      {"resource move",
       {},
       {resource, {"GROUP", Count::One, Kind::Group}},
       {},
       "Move a resource to another group",
       "What it needs, and what needs it, goes along.",
       move_resource},
      {"resource owners",
       {},
       {resource},
       {{"--set", "NODE", "let it run on these alone; once for each, or with commas", true, Kind::Node},
        {"--add", "NODE", "let it run there, too", true, Kind::Node},
        {"--remove", "NODE", "let it run there no more", true, Kind::Node},
        kJson},
       "Show or set the nodes that a resource may run on",
       {},
       resource_owners},
      {"resource dependencies",
       {},
       {resource},
       {{"--set", "EXPRESSION", "such as \"[Web Disk] and ([IP 1] or [IP 2])\"; an empty one: it needs none"},
        {"--add", "RESOURCE", "it needs this one, too", true, Kind::Resource},
        {"--remove", "RESOURCE", "it needs this one no more", true, Kind::Resource},
        kJson},
       "Show or set what a resource needs to be online",
       {},
       resource_dependencies},
      {"resource rename",
       {},
       {resource, {"NEW"}},
       {},
       "Give a resource another name",
       {},
       rename_object,
       Kind::Resource},
  };
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

std::vector<Command> quorum_commands() {
  return {
      {"quorum show", {}, {}, {kJson}, "Show who votes beside the nodes", {}, show_quorum},
      {"quorum witness",
       {},
       {{"RESOURCE", Count::One, Kind::Resource}},
       {{"--path", "PATH", "a path on it, for a disk"}, {"--only", {}, "it alone decides, not the nodes"}},
       "Make a resource the witness",
       "It is online, and a Physical Disk, a File Share Witness or a Cloud Witness. It moves to the group of the "
       "cluster.",
       set_witness},
      {"quorum majority", {}, {}, {}, "Let the nodes alone decide, without a witness", {}, set_majority},
      {"quorum cut", {}, {}, {}, "Fault: take away at once as many nodes as the quorum needs", {}, cut_quorum},
      {"quorum restore",
       {},
       {},
       {{"--force", {}, "machines that are alive get the votes of those that are not"}, kWait, kTimeout},
       "Bring all nodes back that are down",
       "A node that is a machine comes back only if that is alive.",
       restore_quorum},
  };
}

std::vector<Command> network_commands() {
  std::vector<Command> all;
  add_common(all, "type", Kind::Type, "resource types", "");
  add_common(all, "network", Kind::Network, "networks with their states", "");
  all.push_back({"network rename",
                 {},
                 {{"NETWORK", Count::One, Kind::Network}, {"NEW"}},
                 {},
                 "Give a network another name",
                 {},
                 rename_object,
                 Kind::Network});
  add_common(all, "interface", Kind::Interface, "network interfaces with their nodes and networks", "");
  return all;
}

std::vector<Command> fault_commands() {
  const Option wait{"--wait", {}, "for an interface or a network: return when the groups have come to rest"};
  std::vector<Option> options = fault_options();
  options.insert(options.end(), {wait, kTimeout});
  return {
      {"fault add",
       {},
       {},
       options,
       "Fault: let something fail, hang or be slow, for all programs",
       "Prints the number of the fault. It holds until it is cleared or used up. One of --resource, --type, "
       "--interface, --network, --call and --function says what has it. Without --error, --hang and --delay, a "
       "resource or a phase fails with 31, and a function with 1722. For a create, --cluster names the cluster that is "
       "to be created.\n"
       "clusctl fault add --resource App --at stop --error 1067 --times 2 --node N1\n"
       "clusctl fault add --cluster C2 --call create --phase FormingCluster\n"
       "clusctl fault add --function OnlineClusterGroup --error 1722 --times 3",
       add_fault},
      {"fault list",
       {},
       {},
       {kJson},
       "List the faults that are not used up",
       "The faults in the scenario of a configuration file are not among them.",
       list_faults},
      {"fault clear",
       "remove",
       {{"NUMBER", Count::Any}},
       {{"--all", {}, "every fault of the cluster"}, wait, kTimeout},
       "Remove faults",
       "If one of the numbers is not there, none is removed. A start or a stop that has begun keeps its outcome.",
       clear_faults},
  };
}

std::vector<Command> help_commands() {
  return {
      {"help",
       {},
       {{"COMMAND", Count::Any}},
       {{"--man", {}, "print the manual page"}, {"--markdown", {}, "print the table of commands"}},
       "Explain a command, or list all",
       {},
       help},
      {"completion",
       {},
       {{"SHELL"}},
       {},
       "Print what makes a shell complete the commands",
       "SHELL is bash, zsh or powershell. For bash: eval \"$(clusctl completion bash)\"",
       completion},
      {"complete",
       {},
       {{"WORD", Count::Any}},
       {},
       "Print what may stand in place of the last word",
       {},
       complete,
       Kind::Cluster,
       true,
       true},
  };
}

}  // namespace

const std::vector<Option>& common_options() {
  static const std::vector<Option> options{
      {"--cluster", "NAME", "a cluster or one of its nodes; without it, the cluster of this computer", false,
       Kind::Cluster},
      {"--help", {}, "explain the command"},
      {"--version", {}, "print the version"},
  };
  return options;
}

const std::vector<Command>& commands() {
  static const std::vector<Command> all = [] {
    std::vector<Command> joined;
    for (auto* part :
         {general_commands, ui_commands, cluster_commands, node_commands, group_commands, resource_commands,
          quorum_commands, network_commands, fault_commands, dll_commands, wait_commands, help_commands}) {
      auto some = part();
      joined.insert(joined.end(), std::make_move_iterator(some.begin()), std::make_move_iterator(some.end()));
    }
    file::add_commands(joined);
    return joined;
  }();
  return all;
}

}  // namespace clusctl
