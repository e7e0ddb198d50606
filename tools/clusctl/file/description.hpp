#pragma once
// A "description" is a cluster's configuration as a tree of Objects, read from a cluster file or, by survey(), from a
// running cluster. format.cpp lists the members that each Sort of object uses.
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

// A location in the cluster file, for error messages. Line 0 means that the item does not come from a file.
struct Place {
  std::size_t line = 0;
  std::string path{};

  Place member(std::string_view key, std::size_t its_line) const;
};

// The exception for an error in a cluster file, with the error's line and key path.
using Mistake = clus::config::JsonFault;
[[noreturn]] void refuse(const Place& place, std::string what);

// A property or registry value, with its REG_* type and raw bytes.
struct Setting {
  std::string name;
  std::uint32_t type = 0;
  std::string data{};
  std::size_t line = 0;

  bool operator==(const Setting& other) const { return type == other.type && data == other.data; }
};
using Settings = std::map<std::string, Setting>;  // values by case-folded name

const Setting* setting_in(const Settings& settings, std::string_view name);
void put(Settings& settings, Setting setting);

struct Key {
  std::string path;
  Settings values{};
  std::size_t line = 0;

  bool operator==(const Key& other) const { return values == other.values; }
};
using Keys = std::map<std::string, Key>;  // registry keys by case-folded path, so a key precedes its subkeys

struct FaultEntry {
  clus::faults::Fault fault;
  Place place{};

  bool operator==(const FaultEntry& other) const;
};
using FaultEntries = std::vector<FaultEntry>;

using Names = std::vector<std::string>;
using Needs = std::vector<Names>;  // resource dependencies: an AND of OR lists

struct Object;
using Objects = std::vector<Object>;

struct Object {
  Sort sort = Sort::Cluster;
  std::string name{};  // for a network interface, this is the name of its network

  Place place{};
  std::map<std::string_view, Place> places{};  // the location of each key that the file gives for this object
  std::string id{};                            // the existing object's ID, set by survey()
  bool is_real = false;                        // whether the cluster runs on real machines instead of being simulated
  bool is_failed = false;                      // whether the resource was Failed when survey() read it
  bool is_stopped = false;                     // whether the resource was Offline when survey() read it

  // The existing object that merge() matched to this one, or null if this object is new.
  const Object* present = nullptr;

  std::string type{}, node{}, state{}, version{}, subnet{}, address{}, adapter{}, dll{}, display_name{}, drive{};
  std::string folder{}, witness{}, lower_priority_node{};
  std::string domain{};
  Names full_access{}, read_access{}, no_access{};
  bool offline = false, core = false, witness_only = false;
  Names owners{}, on_nodes{}, members{}, member_volumes{}, needed_groups{}, needed_sets{};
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

  // The remaining members describe simulated computers, their adapters and computer accounts (see computers.hpp).
  std::string release{}, feature{}, membership{}, power{}, gateway{};
  bool dhcp = false;
  std::uint32_t processors = 0, memory_mb = 0;
  Names disks{}, accounts{}, prestaged_accounts{}, features{};
  std::string account_creation{};
  Objects computers{}, adapters{};

  // Returns the location of `key` in the file, or the object's own location if the file omits the key.
  const Place& place_of(std::string_view key) const;
};

inline constexpr char kCoreType[] = "CoreCluster", kStorageType[] = "AvailableStorage", kDiskType[] = "Physical Disk";
inline constexpr char kPaused[] = "Paused", kDown[] = "Down";
inline constexpr char kOff[] = "Off", kStopped[] = "Stopped", kStarted[] = "Started";

// Visits an object and its descendants, each with its parent. The root is passed as its own parent.
void walk(Object& object, const std::function<void(Object&, Object& container)>& visit);
void walk(const Object& object, const std::function<void(const Object&, const Object& container)>& visit);

// Linear searches by name or group type. Both return null if nothing matches.
const Object* named(const Objects& objects, std::string_view name);
const Object* group_of_type(const Object& cluster, std::string_view type);

// Returns a group's resources. For a shared volume, returns the volume itself.
std::span<const Object> resources_in(const Object& group);

bool has_name(const Names& names, std::string_view name);
void sort_by_name(Objects& objects);

// Finds a cluster's objects by name; shared volumes count as resources. Invalid once objects are added or removed.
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
