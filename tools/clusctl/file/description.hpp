#pragma once
// A cluster in memory, as a file says it or as a survey has found it. format.cpp says which members each sort has.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "config/json_reader.hpp"
#include "faults/fault.hpp"

namespace clusctl::file {

enum class Sort {
  Cluster,
  Node,
  Interface,
  Network,
  Type,
  Group,
  Resource,
  Volume,
  Set,
  Rule,
  Quorum,
  Computer,
  Adapter
};

const char* noun_of(Sort sort);

// Where something stands in the file. Line 0: it is not from a file.
struct Place {
  std::size_t line = 0;
  std::string path{};

  Place member(std::string_view key, std::size_t its_line) const;
};

// What is thrown for a mistake of a file.
using Mistake = clus::config::JsonFault;
[[noreturn]] void refuse(const Place& place, std::string what);

// A property, or a value of the registry, with the type and the bytes that it has there.
struct Setting {
  std::string name;
  std::uint32_t type = 0;
  std::string data{};
  std::size_t line = 0;

  bool operator==(const Setting& other) const { return type == other.type && data == other.data; }
};
using Settings = std::map<std::string, Setting>;  // by folded names

const Setting* setting_in(const Settings& settings, std::string_view name);
void put(Settings& settings, Setting setting);

struct Key {
  std::string path;
  Settings values{};
  std::size_t line = 0;

  bool operator==(const Key& other) const { return values == other.values; }
};
using Keys = std::map<std::string, Key>;  // by folded paths, so a key comes before its subkeys

struct FaultEntry {
  clus::faults::Fault fault;
  Place place{};

  bool operator==(const FaultEntry& other) const;
};
using FaultEntries = std::vector<FaultEntry>;

using Names = std::vector<std::string>;
using Needs = std::vector<Names>;  // one resource of each part

struct Object;
using Objects = std::vector<Object>;

struct Object {
  Sort sort = Sort::Cluster;
  std::string name{};  // of an interface: that of its network

  Place place{};
  std::map<std::string_view, Place> places{};  // of the members that the file has
  std::string id{};                            // as a survey has found it
  bool is_real = false;                        // the same, of a cluster
  bool has_release = false;                    // the same: it was created with a configured release
  bool is_failed = false;                      // the same, of a resource
  const Object* present = nullptr;             // the same object in the cluster; null: it is new

  std::string type{}, node{}, state{}, version{}, subnet{}, address{}, adapter{}, dll{}, display_name{}, drive{};
  std::string folder{}, witness{}, lower_priority_node{};
  std::string domain{};
  Names full_access{}, read_access{}, no_access{};
  bool offline = false, core = false, witness_only = false;
  Names owners{}, on_nodes{}, members{}, needed_groups{}, needed_sets{};
  std::string service{};
  bool paused = false, split_off = false, quarantined = false, isolated = false, cleared = false, witness_votes = false;
  std::optional<bool> forced{};
  std::uint32_t failures = 0;
  Names voters{};
  Needs needs{};
  Settings common{}, own{};
  Keys registry{};
  FaultEntries faults{};
  Objects nodes{}, interfaces{}, networks{}, types{}, groups{}, resources{}, volumes{}, sets{}, rules{};

  // See computers.hpp.
  std::string release{}, feature{}, power{}, gateway{};
  bool dhcp = false;
  std::uint32_t processors = 0, memory_mb = 0;
  Names disks{}, accounts{}, prestaged_accounts{}, features{};
  std::string account_creation{};
  Objects computers{}, adapters{};

  // Returns the place of a member, or that of the object if the file does not have the member.
  const Place& place_of(std::string_view key) const;
};

inline constexpr char kCoreType[] = "CoreCluster", kStorageType[] = "AvailableStorage", kDiskType[] = "Physical Disk";
inline constexpr char kPaused[] = "Paused", kDown[] = "Down";
inline constexpr char kOff[] = "Off", kStopped[] = "Stopped", kStarted[] = "Started";

// Visits an object and all that it contains, each with its container. That of the first is itself.
void walk(Object& object, const std::function<void(Object&, Object& container)>& visit);
void walk(const Object& object, const std::function<void(const Object&, const Object& container)>& visit);

// These search one after the other, and return null if there is none.
const Object* named(const Objects& objects, std::string_view name);
const Object* group_of_type(const Object& cluster, std::string_view type);

// A shared volume is the one resource of its group.
std::span<const Object> resources_in(const Object& group);

bool has_name(const Names& names, std::string_view name);
void sort_by_name(Objects& objects);

// Finds the objects of a cluster by name, as long as none comes or goes. Shared volumes count as resources.
class Index {
 public:
  explicit Index(const Object& cluster);

  const Object* find(Sort sort, std::string_view name) const;
  const Object& container_of(const Object& object) const { return *containers_.at(&object); }
  Names names(Sort sort) const;

 private:
  std::map<Sort, std::map<std::string, const Object*>> objects_;
  std::map<const Object*, const Object*> containers_;
};

}  // namespace clusctl::file
