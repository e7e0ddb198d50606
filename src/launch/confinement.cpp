#include "launch/confinement.hpp"

#include <fstream>
#include <sstream>

#include "base/cause.hpp"
#include "config/caller.hpp"
#include "launch/paths.hpp"

#if !defined(_WIN32)
#include <unistd.h>
#endif

namespace clus::launch {
namespace {

using Path = std::filesystem::path;

class PathList {
 public:
  void add(Access access, const Path& path) {
    std::error_code ignored;
    const std::u8string text = absolute(path, ignored).lexically_normal().u8string();
    if (!path.empty() && text.find(u8'\n') == std::u8string::npos)
      lines_.append(1, static_cast<char>(access)).append(text.begin(), text.end()) += '\n';
  }

  const std::string& lines() const { return lines_; }

 private:
  std::string lines_;
};

Path path_in_variable(const char* name) { return path_from(config::variable_called(name)); }

bool is_within(const Path& path, const Path& folder) {
  std::error_code ignored;
  const Path relative = weakly_canonical(path, ignored).lexically_relative(weakly_canonical(folder, ignored));
  return !relative.empty() && *relative.begin() != "..";
}

// Adds the current folder, where programs write their reports. A failed query can leave a path's variable empty, so an
// explored program may delete nothing there. Neither may a program that starts in or above the user's home folder.
void add_current_folder(Confinement::Of of, PathList& list) {
  std::error_code ignored;
  const Path current = std::filesystem::current_path(ignored);
  if (!current.has_relative_path()) return;  // the root folder would allow everything
  const Path home = path_in_variable(kListSeparator == ':' ? "HOME" : "USERPROFILE");
  const bool is_explored =
      of == Confinement::Of::Exploration || !config::variable_called("CLUSAPI_EXPLORE_FOLDER").empty();
  const bool is_precious = is_explored || (!home.empty() && is_within(home, current));
  list.add(is_precious ? Access::NoDeletion : Access::Full, current);
}

#if !defined(_WIN32)

Path folder_of_user(const char* variable, const char* in_home) {
  const Path chosen = path_in_variable(variable), home = path_in_variable("HOME");
  return !chosen.empty() || home.empty() ? chosen : home / in_home;
}

// Adds the folders without which PowerShell and Wine do not start.
void add_folders_of_runtimes(PathList& list) {
  list.add(Access::Full, folder_of_user("XDG_CACHE_HOME", ".cache"));
  const Path prefix = folder_of_user("WINEPREFIX", ".wine");
  if (std::error_code ignored; !is_directory(prefix, ignored)) return;
  list.add(Access::Full, prefix);
  // Wine's server keeps its socket in the first of these folders. Debian's build uses one of the other two.
  const std::string user = std::to_string(getuid());
  list.add(Access::Runtime, "/tmp/.wine-" + user);
  list.add(Access::Runtime, "/run/user/" + user + "/wine");
  if (std::string name; std::ifstream(prefix / "wineserver") >> name && name.starts_with("wine-"))
    list.add(Access::Runtime, "/tmp" / Path(name).filename());
}

#endif

}  // namespace

Result<std::string> list_writable_paths(const Confinement& confinement) {
  PathList list;
  list.add(Access::Full, path_from(confinement.state_folder));
  // Keep a temporary folder that is already in the state folder, because the path of a socket there must stay short.
  const Path inherited = path_in_variable(kListSeparator == ':' ? "TMPDIR" : "TEMP");
  if (inherited.empty() || !is_within(inherited, path_from(confinement.state_folder)))
    list.add(Access::Temporary, path_from(confinement.temporary_folder));
  if (confinement.of != Confinement::Of::Session) add_current_folder(confinement.of, list);
#if !defined(_WIN32)
  if (confinement.of != Confinement::Of::Session) add_folders_of_runtimes(list);
  list.add(Access::Shared, "/tmp/.dotnet");  // named mutexes of .NET
#endif
  for (const std::string& file : confinement.logs) {
    if (file.empty() || is_within(path_from(file), path_from(confinement.state_folder))) continue;
    list.add(Access::Log, path_from(file));
  }
  std::istringstream outer(config::variable_called(kPathsVariable));
  for (std::string line; std::getline(outer, line);)
    if (line.starts_with(static_cast<char>(Access::ChosenByUser)))
      list.add(Access::ChosenByUser, path_from(line.substr(1)));
  for (const std::string& each : confinement.chosen) {
    if (std::error_code ignored; !exists(path_from(each), ignored))
      return cause::keep(Error::InvalidParameter, "The writable path \"" + each + "\" does not exist.");
    if (each.find('\n') != std::string::npos)
      return cause::keep(Error::InvalidParameter, "A writable path cannot contain a line break.");
    list.add(Access::ChosenByUser, path_from(each));
  }
  return list.lines();
}

std::string describe_writable_paths(const std::string& paths) {
  std::string text = "The command was allowed to change only its state folder, its TMPDIR";
  std::istringstream lines(paths.substr(paths.find('\n') + 1));
  for (std::string line; std::getline(lines, line);) {
    const auto access = static_cast<Access>(line.front());
    if (access == Access::Full || access == Access::ChosenByUser) text += ", " + line.substr(1);
    if (access == Access::NoDeletion) text += ", " + line.substr(1) + " (without deleting or renaming)";
  }
  return text + ". To allow more, use --writable PATH, the fixture's option of that name, or CLUSAPI_ALLOW_ON_HOST.";
}

}  // namespace clus::launch
