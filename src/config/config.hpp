#pragma once
// What the user sets: the JSON file and the environment variables. docs/reference/configuration.md
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/clock.hpp"
#include "base/disk_space.hpp"
#include "base/log.hpp"
#include "base/result.hpp"
#include "base/warnings.hpp"
#include "base/windows_release.hpp"
#include "config/site.hpp"
#include "config/trace.hpp"
#include "faults/fault.hpp"

namespace clus::config {

enum class Engine { Embedded, Clusnode };

// Where the nodes run: CLUSTER_CLOUD_TYPE.
enum class Cloud : std::uint32_t { None = 0, Azure = 1 };

// What a virtual resource does when it is brought online or offline.
struct ResourceFault {
  Error status = Error::None;                   // with which it fails to come online
  std::set<std::string> nodes{};                // where it fails; empty: everywhere
  std::optional<Millis> online_ms{}, offline_ms{};   // time that it takes; not said: as timeouts say
  bool operator==(const ResourceFault&) const = default;
};

// A name of a node or a resource as the scenario has it written, and where.
struct Mention {
  bool is_of_node = false;
  std::string name;
  std::string place;                   // "<file>:<line>: <key>", as in a Problem
};

// Names are folded (base/text.hpp); that of a node is its first label. The entry "*" holds for every node or resource,
// after the named ones. An entry of the file that makes nothing happen ("unreachable": false) is not in the list.
struct Scenario {
  std::map<std::string, std::vector<faults::Fault>> nodes;   // in setup calls; phase 0 stands for all phases
  std::map<std::string, ResourceFault> resources;
  std::vector<Mention> mentions{};     // in the order of the file, without the entries "*"
  std::vector<faults::Fault> phases{}; // of setup calls; their counts start again with each call
  Millis pace_ms = 0;                  // that a setup call takes from 0 to 100 percent

  bool has_setup_faults() const { return !nodes.empty() || !phases.empty(); }
};

// A virtual disk that all nodes of a cluster see: a Physical Disk resource of every cluster that is made. One of the two says
// which disk it is.
struct Disk {
  std::uint32_t signature = 0;         // MBR; 0: none
  std::string guid;                    // GPT, lower case, without braces
  DiskSpace space{};
  bool operator==(const Disk&) const = default;
};

inline constexpr Millis kLongestTime_ms = 3'600'000;   // of every duration in the file

struct Timeouts {
  Millis create_ms = 120'000;          // CreateCluster and AddClusterNode give up
  Millis grace_ms = 2'000;             // after a majority has joined: how long the call waits for the rest
  Millis retry_ms = 100;               // before an unreachable node is asked again; doubles each time, up to 5 s
  std::uint32_t retries = 5;           // questions repeated per step within a call
  Millis rejoin_ms = 5'000;            // between the attempts of a member that is down to join on its own
  Millis online_ms = 100;              // that a resource takes to come online
  Millis offline_ms = 50;              // and to go offline
};

struct Config {
  Engine engine = Engine::Embedded;
  std::string state_dir;               // UTF-8, absolute
  log::Settings log;
  bool strict = false;
  Cloud cloud = Cloud::None;
  Timeouts timeouts;
  std::vector<Disk> disks;
  Scenario scenario;
  Site clusnode;
  bool is_instant = false;             // nothing takes time unless a fault says so; `timeouts` are set accordingly
  const WindowsRelease* release = nullptr;   // of the nodes that this program creates or adds; null: none was chosen
  TraceSetting trace{};                // CLUSAPI_TRACE is stronger
  std::string file{};                  // that was read; empty: none

  Warnings warnings() const { return {state_dir}; }
};

// Where the values come from, so that tests need not touch the environment. Values are UTF-8; a variable that is set
// to nothing counts as not set.
struct Environment {
  std::optional<std::string> config_file;      // CLUSAPI_CONFIG
  std::optional<std::string> state_dir;        // CLUSAPI_STATE_DIR, stronger than the file's "state_dir"
  std::string default_state_dir;               // %ProgramData%\clusapi, or $XDG_STATE_HOME/clusapi,
                                               // ~/.local/state/clusapi; empty when the system names no such folder
  std::optional<std::string> log{};            // CLUSAPI_LOG: "stderr", or "stderr:<level>"
  std::optional<std::string> machine_root{};   // the folder that has etc and run: "/", or Z:\ under Wine; none on Windows
  std::optional<std::string> instant{};        // CLUSAPI_INSTANT: "1" or "0", stronger than the file's "instant"
  std::optional<std::string> home{};           // what ~ stands for
  std::optional<std::string> release{};        // CLUSAPI_RELEASE, stronger than the file's "release"
  std::optional<std::string> strict{};         // CLUSAPI_STRICT: "1" or "0", stronger than the file's "strict"
  std::string library_folder{};                // may have a clusapi.json; empty: unknown, or not needed
  bool is_windows_node = false;                // this computer belongs to a Windows cluster; false if not needed
};
Environment system_environment();

// Returns a path as a shell would have passed it: with the home folder for a first name ~, and without the line end that a
// script from another system leaves. Nothing: it needs a home folder, and there is none.
std::optional<std::string> path_as_meant(const std::string& path, const Environment& environment);

// What CLUSAPI_LOG says about standard error: Off when it is not set. Nothing when it is neither of its forms.
std::optional<log::Level> console_level(const Environment& environment);

struct Problem {
  // One line. "<file>:<line>: <key>: <what is wrong>; expected ..." with keys like scenario.nodes.N2[1].phase, or
  // "<file>:<line>: ..." and "<file>: ..." where it is the text or the file as a whole.
  std::string text;
};

// BadConfiguration when the file cannot be read or is not what docs/reference/configuration.md says; `problem` tells file, line and key.
// Relative paths of the file count from its folder, a relative CLUSAPI_CONFIG or CLUSAPI_STATE_DIR from the current one:
// PathNotFound when that is no more.
Result<Config> load(const Environment& environment, Problem& problem) noexcept;

// Returns a sentence for each file beside the library that was not read, and for keys that have no effect.
std::vector<std::string> ignored_settings(const Config& config, const std::string& library_folder);

}  // namespace clus::config
