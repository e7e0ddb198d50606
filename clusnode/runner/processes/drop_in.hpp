#pragma once
// What a unit gets beside its own settings from the cluster.
#include <filesystem>
#include <set>
#include <string>

namespace clus::runner::processes {

inline constexpr char kRunnerUnit[] = "clusapi-runner.service";

std::filesystem::path drop_in_of(const std::string& unit);

// How the cluster runs a unit.
struct UnitOptions {
  std::string parameters{};
  bool lingers = false;          // the lock outlasts the runner, so systemd may stop the unit in its own way and time
  bool only_stops = false;       // the unit's start does nothing, and only lets systemd run the stop commands again
  bool outlasts_runner = false;  // systemd does not stop the unit when the runner ends
};

// A unit that lingers makes these files beside its permit once all its ExecStop, or ExecStopPost, commands have succeeded.
// Its Result cannot tell, because that names only the first failure, which may be that of the main process.
inline constexpr char kStoppedSuffix[] = ".stopped", kCleanedUpSuffix[] = ".cleaned-up";

// `guard` is the name of the guard's units without their suffixes. The unit can start while `permit` exists.
// Throws a Failure.
std::string drop_in_text(const std::string& guard, const std::filesystem::path& permit, const UnitOptions& options);

// The drop-in that a unit has while the allowlist lists it. The unit starts only while it has the other one, too.
inline constexpr char kStandbyDropIn[] = "zz-clusapi-allowlist.conf";
std::string standby_drop_in_text();

// The same for a mount that listed units pull in. It starts only while the cluster runs one of them here.
std::string standby_drop_in_text(const std::set<std::string>& users);

// Returns the scope of the guard that the runner's drop-in names; nothing without that drop-in.
std::string scope_in_drop_in(const std::string& unit);

void remove_drop_in(const std::string& unit);

void make_folder_of(const std::filesystem::path& file);

// Replaces a file as a whole, and makes its folder. Throws a Failure.
void put_file(const std::filesystem::path& file, const std::string& text);

}  // namespace clus::runner::processes
