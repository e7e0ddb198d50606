#pragma once
// The systemd drop-in files by which the cluster overrides the settings of the units that it manages.
#include <filesystem>
#include <set>
#include <string>

namespace clus::runner::processes {

inline constexpr char kRunnerUnit[] = "clusapi-runner.service";

std::filesystem::path drop_in_of(const std::string& unit);

// How the cluster runs a unit.
struct UnitOptions {
  std::string parameters{};
  bool lingers = false;          // the unit requires fencing, so systemd stops it normally instead of killing it
  bool only_stops = false;       // replace the start commands by "true", so that systemd can run the stop commands
  bool outlasts_runner = false;  // systemd does not stop the unit when the runner ends
};

// Suffixes of the marker files that a unit which requires fencing creates once all its ExecStop, or ExecStopPost,
// commands have succeeded. The unit's Result cannot show that: it names only the first failure, which may be the main
// process's.
inline constexpr char kStoppedSuffix[] = ".stopped", kCleanedUpSuffix[] = ".cleaned-up";

// Returns the drop-in for a unit that the cluster runs on this machine. `guard` is the name of the guard units, without
// a suffix. The unit can start only while the file `permit` exists. Throws a Failure.
std::string drop_in_text(const std::string& guard, const std::filesystem::path& permit, const UnitOptions& options);

// The drop-in that a unit has on every machine whose allowlist lists it. The drop-in lets the unit start only while the
// runner's drop-in exists too, that is, on the owner.
inline constexpr char kStandbyDropIn[] = "zz-clusapi-allowlist.conf";
std::string standby_drop_in_text();

// Returns the drop-in for a mount that the units `users` pull in. The mount starts only while the cluster runs one of
// those units on this machine.
std::string standby_drop_in_text(const std::set<std::string>& users);

// Returns the guard's scope unit that the runner's drop-in for `unit` names, or an empty string without that drop-in.
std::string scope_in_drop_in(const std::string& unit);

void remove_drop_in(const std::string& unit);

void make_folder_of(const std::filesystem::path& file);

// Replaces a file atomically, and creates its folder if necessary. Throws a Failure.
void put_file(const std::filesystem::path& file, const std::string& text);

}  // namespace clus::runner::processes
