// A program that uses the library as a process of its own: obeys one line at a time and answers each with one, "ok" or
// what went wrong, until its input ends.     lifecycle_guest STATE_FOLDER
//   create CLUSTER NODE...  |  destroy CLUSTER  |  add CLUSTER NODE  |  evict CLUSTER NODE
//   open CLUSTER                and closes it again
//   die N                       kills this process inside the N-th call of the progress callback from now on
//   watch CLUSTER NODE          opens both; from then on:  pause | resume | state
//   key CLUSTER NAME            opens a key below the root, made if need be; from then on:
//                               set NAME TEXT | get NAME | batch NAME COUNT (one batch for each of the numbers 1 to COUNT)
//   rounds COUNT CLUSTER        creates, reads, changes and destroys a cluster of its own COUNT times
//   write COUNT CLUSTER KEYS    sets a value COUNT times, in one after the other of KEYS keys: Count\0, Count\1...
//   follow CLUSTER              follows what others write so; from then on:
//                               changes COUNT KEYS (of `write`: none lost, none twice, in their order) | next MS
//   flood CLUSTER               creates CLUSTER-1, CLUSTER-2... with a line for each, until it is killed
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <sstream>

#include "follower.hpp"
#include "linked_api.hpp"
#include "measure.h"

namespace clus::lifecycle {
namespace {

constexpr char kOk[] = "ok";

// This very moment: no destructor, no handler, nothing that tidies up.
[[noreturn]] void die() {
#if defined(_WIN32)
  TerminateProcess(GetCurrentProcess(), 9);
#else
  std::raise(SIGKILL);
#endif
  std::abort();
}

int g_calls_to_live = 0;

BOOL WINAPI progress(PVOID, CLUSTER_SETUP_PHASE, CLUSTER_SETUP_PHASE_TYPE, CLUSTER_SETUP_PHASE_SEVERITY, DWORD, PCWSTR,
                     DWORD) {
  if (g_calls_to_live > 0 && --g_calls_to_live == 0) die();
  return TRUE;
}

std::string failed(const char* what, DWORD error) { return std::string(what) + ": error " + std::to_string(error); }

std::string told(const char* what, DWORD error) { return error == ERROR_SUCCESS ? kOk : failed(what, error); }

struct Cluster {
  explicit Cluster(const std::string& name) : handle(open(kApi, name)) {}
  explicit Cluster(HCLUSTER made) : handle(made) {}
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  ~Cluster() { kApi.CloseCluster(handle); }
  const HCLUSTER handle;
};

struct Node {
  Node(HCLUSTER cluster, const std::string& name) : handle(kApi.OpenClusterNode(cluster, wide(name).c_str())) {}
  explicit Node(HNODE made) : handle(made) {}
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;
  ~Node() { kApi.CloseClusterNode(handle); }
  const HNODE handle;
};

std::string create_cluster(const std::string& name, const Names& nodes) {
  const Cluster cluster(create(kApi, name, nodes, progress));
  return cluster.handle ? kOk : failed("CreateCluster", kApi.GetLastError());
}

std::string destroy_cluster(const std::string& name) {
  const Cluster cluster(name);
  if (!cluster.handle) return failed("OpenCluster", kApi.GetLastError());
  return told("DestroyCluster", kApi.DestroyCluster(cluster.handle, progress, nullptr, TRUE));
}

std::string add_node(const std::string& name, const std::string& node_name) {
  const Cluster cluster(name);
  if (!cluster.handle) return failed("OpenCluster", kApi.GetLastError());
  const Node node(kApi.AddClusterNode(cluster.handle, wide(node_name).c_str(), progress, nullptr));
  return node.handle ? kOk : failed("AddClusterNode", kApi.GetLastError());
}

std::string evict_node(const std::string& name, const std::string& node_name) {
  const Cluster cluster(name);
  if (!cluster.handle) return failed("OpenCluster", kApi.GetLastError());
  const Node node(cluster.handle, node_name);
  if (!node.handle) return failed("OpenClusterNode", kApi.GetLastError());
  return told("EvictClusterNode", kApi.EvictClusterNode(node.handle));
}

// One round: everything that is done must be seen at once, and nothing of it afterwards.
std::string one_round(const std::string& name) {
  const Names three = {name + "-n1", name + "-n2", name + "-n3"};
  Names four = three;
  four.push_back(name + "-n4");
  if (auto answer = create_cluster(name, three); answer != kOk) return answer;
  const Cluster cluster(name);
  if (!cluster.handle) return failed("OpenCluster", kApi.GetLastError());
  if (node_states(kApi, cluster.handle) != all_up(three)) return "not the three nodes that were created";
  if (auto answer = add_node(name, four.back()); answer != kOk) return answer;
  if (node_states(kApi, cluster.handle) != all_up(four)) return "not the four nodes after one was added";
  const Node second(cluster.handle, three[1]);
  if (const DWORD error = kApi.PauseClusterNode(second.handle); error != ERROR_SUCCESS) return failed("pause", error);
  if (kApi.GetClusterNodeState(second.handle) != ClusterNodePaused) return "not paused";
  if (const DWORD error = kApi.ResumeClusterNode(second.handle); error != ERROR_SUCCESS) return failed("resume", error);
  if (auto answer = evict_node(name, four.back()); answer != kOk) return answer;
  if (node_states(kApi, cluster.handle) != all_up(three)) return "not the three nodes after one was evicted";
  if (auto answer = destroy_cluster(name); answer != kOk) return answer;
  for (const auto& node : four)
    if (host_state(kApi, node) != ClusterStateNotConfigured) return node + " is still taken";
  return kOk;
}

std::string rounds(int count, const std::string& name) {
  for (int round = 1; round <= count; ++round)
    if (auto answer = one_round(name); answer != kOk) return "round " + std::to_string(round) + ": " + answer;
  return kOk;
}

HKEY make_key(HKEY parent, const std::string& path) {
  HKEY key = nullptr;
  ClusterRegCreateKey(parent, wide(path).c_str(), 0, KEY_ALL_ACCESS, nullptr, &key, nullptr);
  return key;
}

std::string write(DWORD count, const std::string& name, DWORD keys) {
  const Cluster cluster(name);
  const HKEY root = GetClusterKey(cluster.handle, KEY_ALL_ACCESS);
  if (!root) return failed("GetClusterKey", kApi.GetLastError());
  std::vector<HKEY> counters;
  for (DWORD i = 0; i < keys; ++i) counters.push_back(make_key(root, "Count\\" + std::to_string(i)));
  const Text value = wide("v");
  DWORD error = ERROR_SUCCESS;
  for (DWORD i = 0; i < count && error == ERROR_SUCCESS; ++i)
    error = ClusterRegSetValue(counters[i % keys], value.c_str(), REG_DWORD, reinterpret_cast<const BYTE*>(&i), sizeof i);
  for (const HKEY key : counters) ClusterRegCloseKey(key);
  ClusterRegCloseKey(root);
  return told("ClusterRegSetValue", error);
}

std::string flood(const std::string& name) {
  for (int i = 1;; ++i) {
    const std::string cluster = name + "-" + std::to_string(i);
    std::string answer;
    // A test may suspend the writers for longer than they wait for each other's lock.
    do answer = create_cluster(cluster, {cluster + "-a", cluster + "-b"});
    while (answer == failed("CreateCluster", ERROR_BUSY));
    if (answer != kOk) return answer;
    std::cout << cluster << std::endl;
  }
}

class Watched {
 public:
  Watched(const std::string& cluster, const std::string& node) : cluster_(cluster), node_(cluster_.handle, node) {}
  bool usable() const { return node_.handle != nullptr; }
  HNODE node() const { return node_.handle; }

 private:
  const Cluster cluster_;
  const Node node_;
};

class RegistryKey {
 public:
  RegistryKey(const std::string& cluster, const std::string& name) : cluster_(cluster) {
    const HKEY root = GetClusterKey(cluster_.handle, KEY_ALL_ACCESS);
    error_ = ClusterRegCreateKey(root, wide(name).c_str(), 0, KEY_ALL_ACCESS, nullptr, &key_, nullptr);
    ClusterRegCloseKey(root);
  }
  RegistryKey(const RegistryKey&) = delete;
  RegistryKey& operator=(const RegistryKey&) = delete;
  ~RegistryKey() { ClusterRegCloseKey(key_); }

  std::string opened() const { return told("ClusterRegCreateKey", static_cast<DWORD>(error_)); }
  std::string set(const std::string& name, const std::string& text) const {
    return told("ClusterRegSetValue", ClusterRegSetValue(key_, wide(name).c_str(), REG_BINARY,
                                                         reinterpret_cast<const BYTE*>(text.data()), static_cast<DWORD>(text.size())));
  }
  std::string get(const std::string& name) const {
    char text[64];
    DWORD size = sizeof text;
    const LONG error = ClusterRegQueryValue(key_, wide(name).c_str(), nullptr, reinterpret_cast<LPBYTE>(text), &size);
    return error == ERROR_SUCCESS ? std::string(text, size) : failed("ClusterRegQueryValue", static_cast<DWORD>(error));
  }
  std::string batches(const std::string& name, int count) const {
    for (int i = 1; i <= count; ++i) {
      const std::string text = std::to_string(i);
      HREGBATCH batch = nullptr;
      LONG error = ClusterRegCreateBatch(key_, &batch);
      if (error == ERROR_SUCCESS)
        error = ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, wide(name).c_str(), REG_BINARY, text.data(), static_cast<DWORD>(text.size()));
      if (error == ERROR_SUCCESS) error = ClusterRegCloseBatch(batch, TRUE, nullptr);
      if (error != ERROR_SUCCESS) return failed("batch", static_cast<DWORD>(error));
    }
    return kOk;
  }

 private:
  const Cluster cluster_;
  HKEY key_ = nullptr;
  LONG error_ = ERROR_SUCCESS;
};

class Following {
 public:
  explicit Following(const std::string& cluster) : cluster_(cluster), follower_(cluster_.handle) {}
  const Follower& follower() const { return follower_; }

 private:
  const Cluster cluster_;
  const Follower follower_;
};

// What a guest has open between two lines.
struct Open {
  std::unique_ptr<Watched> watched;
  std::unique_ptr<RegistryKey> key;
  std::unique_ptr<Following> following;
};

std::string obey(const std::string& line, Open& open) {
  auto& watched = open.watched;
  std::istringstream words(line);
  std::string verb, one;
  words >> verb >> one;
  Names rest;
  for (std::string word; words >> word;) rest.push_back(word);
  if (verb == "create") return create_cluster(one, rest);
  if (verb == "destroy") return destroy_cluster(one);
  if (verb == "add") return add_node(one, rest.at(0));
  if (verb == "evict") return evict_node(one, rest.at(0));
  if (verb == "open") return Cluster(one).handle ? kOk : failed("OpenCluster", kApi.GetLastError());
  if (verb == "die") return g_calls_to_live = std::stoi(one), kOk;
  if (verb == "rounds") return rounds(std::stoi(one), rest.at(0));
  if (verb == "write") return write(static_cast<DWORD>(std::stoul(one)), rest.at(0), static_cast<DWORD>(std::stoul(rest.at(1))));
  if (verb == "flood") return flood(one);
  if (verb == "follow") {
    open.following = std::make_unique<Following>(one);
    return open.following->follower().usable() ? kOk : failed("follow", kApi.GetLastError());
  }
  if (verb == "changes") {
    const auto count = static_cast<unsigned>(std::stoul(one)), keys = static_cast<unsigned>(std::stoul(rest.at(0)));
    return open.following->follower().changes(count, keys);
  }
  if (verb == "next") return open.following->follower().next(static_cast<DWORD>(std::stoul(one)));
  if (verb == "watch") {
    watched = std::make_unique<Watched>(one, rest.at(0));
    return watched->usable() ? kOk : failed("watch", kApi.GetLastError());
  }
  if (verb == "key") return open.key = std::make_unique<RegistryKey>(one, rest.at(0)), open.key->opened();
  if (verb == "set") return open.key->set(one, rest.at(0));
  if (verb == "get") return open.key->get(one);
  if (verb == "batch") return open.key->batches(one, std::stoi(rest.at(0)));
  if (verb == "pause") return told("PauseClusterNode", kApi.PauseClusterNode(watched->node()));
  if (verb == "resume") return told("ResumeClusterNode", kApi.ResumeClusterNode(watched->node()));
  if (verb == "state") return std::to_string(kApi.GetClusterNodeState(watched->node()));
  return "what?";
}

}  // namespace
}  // namespace clus::lifecycle

int main(int count, char** words) {
  if (count != 2) return 2;
  set_variable("CLUSAPI_STATE_DIR", words[1]);
  clus::lifecycle::Open open;
  std::cout << "ready" << std::endl;
  for (std::string line; std::getline(std::cin, line);) {
    if (!line.empty() && line.back() == '\r') line.pop_back();
    std::cout << clus::lifecycle::obey(line, open) << std::endl;
  }
}
