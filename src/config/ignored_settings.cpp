#include "config/ignored_settings.hpp"

#include <algorithm>
#include <filesystem>

#include "base/full_path.hpp"
#include "base/own_folders.hpp"
#include "base/process_identity.hpp"
#include "config/caller.hpp"
#if defined(_WIN32)
#include "base/windows_path.hpp"
#endif

namespace clus::config {
namespace {

std::optional<std::string> file_in(const std::string& folder, const char* name) {
  const auto file = is_full_path(folder) ? full_path(name, folder) : Error::InvalidName;
  return file && kind_of_file(*file) == FileKind::File ? std::optional(*file) : std::nullopt;
}

bool is_one_file(const std::string& a, const std::string& b) {
  std::error_code unknown;
#if defined(_WIN32)
  return a == b || std::filesystem::equivalent(to_wide(a), to_wide(b), unknown);
#else
  return a == b || std::filesystem::equivalent(a, b, unknown);
#endif
}

std::vector<std::string> folders_in_variable(const char* name, char separator) {
  std::vector<std::string> folders;
  const std::string list = variable_called(name) + separator;
  for (std::size_t at = 0, end = 0; (end = list.find(separator, at)) != std::string::npos; at = end + 1)
    if (const auto folder = end > at ? full_path(list.substr(at, end - at)) : Error::InvalidName; folder)
      folders.push_back(*folder);
  return folders;
}

// Returns the folders on the library search path, where the program may have its own copy of the library.
std::vector<std::string> folders_of_copies() {
  std::vector<std::string> folders{program_folder()};
#if defined(_WIN32)
  for (const std::string& each : folders_in_variable("PATH", ';'))
    if (file_in(each, "clusapi.dll")) folders.push_back(each);
#else
  folders.push_back(folders.front() + "../lib");
  for (const std::string& each : folders_in_variable("LD_LIBRARY_PATH", ':')) folders.push_back(each);
#endif
  return folders;
}

std::string why_ignored(const Config& config, const std::string& folder, const std::string& library_folder) {
  if (config.engine == Engine::Clusnode && config.clusnode.machines.empty())
    return "this machine is part of a site, and " + config.file + " has priority";
  if (!config.file.empty()) return config.file + " has priority";
  if (folder != library_folder && variable_called("CLUSAPI_STATE_DIR").empty())
    return "the library is in another folder, " + library_folder;
  return "CLUSAPI_STATE_DIR is set, as it is under clusctl run and in a fixture";
}

}  // namespace

std::optional<std::string> configuration_in(const std::string& folder) { return file_in(folder, "clusapi.json"); }

std::vector<Ignored> ignored_files(const Config& config, const std::string& library_folder) {
  const ProcessIdentity identity;
  std::vector<std::string> folders = folders_of_copies(), known{config.file};
  folders.insert(folders.begin(), library_folder);
  std::vector<Ignored> ignored;
  for (const std::string& folder : folders) {
    const auto file = configuration_in(folder);
    if (!file || std::ranges::any_of(known, [&](const std::string& each) { return is_one_file(*file, each); }))
      continue;
    known.push_back(*file);
    ignored.push_back(
        {*file, why_ignored(config, folder, library_folder) + ". To use the file, name it in CLUSAPI_CONFIG"});
  }
  return ignored;
}

std::vector<std::string> ignored_settings(const Config& config, const std::string& library_folder) {
  const ProcessIdentity identity;
  std::vector<std::string> lines;
  for (const Ignored& each : ignored_files(config, library_folder)) lines.push_back(each.sentence());
  if (const auto of_notepad = file_in(library_folder, "clusapi.json.txt");
      of_notepad && !configuration_in(library_folder))
    lines.push_back(*of_notepad + " is not read. Remove .txt from its name.");
  const Site& site = config.clusnode;
  if (config.engine == Engine::Embedded && (!site.machines.empty() || !site.folder.empty() || site.port != Site().port))
    lines.push_back(config.file + ": clusnode has no effect, because engine is not \"clusnode\".");
  return lines;
}

const char* setting_of_state_folder(const Environment& environment, const Config& config) {
  return environment.state_dir || config.file.empty() ? "CLUSAPI_STATE_DIR" : "\"state_dir\" in the configuration file";
}

}  // namespace clus::config
