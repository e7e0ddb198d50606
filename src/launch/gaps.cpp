#include "launch/gaps.hpp"

#include <charconv>
#include <fstream>

#include "base/format.hpp"
#include "base/text.hpp"
#include "clusapi/remove_tree.hpp"
#include "launch/paths.hpp"

namespace clus::launch {
namespace {

std::filesystem::path folder_of_gaps(const std::string& state_dir, Gap kind) {
  constexpr std::array kFolders{"missing", "desktop", "supplied"};
  return path_from(state_dir) / "gaps" / kFolders.at(static_cast<std::size_t>(kind));
}

std::string file_of_gap(const std::string& name) {
  std::string file;
  for (const char letter : name) {
    const auto byte = static_cast<unsigned char>(letter);
    if (byte > ' ' && byte <= '~' && std::string_view(R"(%/\:*?"<>|)").find(letter) == std::string_view::npos)
      file += letter;
    else
      file += '%' + upper_ascii(hex_digits(byte, 2));
  }
  return file;
}

std::string name_of_gap(const std::u8string& file) {
  std::string name(file.begin(), file.end());
  for (std::size_t at = 0; at + 2 < name.size(); ++at) {
    unsigned char byte = 0;
    if (name[at] == '%' && std::from_chars(&name[at + 1], &name[at + 3], byte, 16).ptr == &name[at + 3])
      name.replace(at, 3, 1, static_cast<char>(byte));
  }
  return printable(name.substr(0, valid_utf8(name)));
}

// Joins the names with commas. Names that differ only in case are listed once, because PowerShell commands ignore case.
std::string list_of_gaps(const std::set<std::string>& names) {
  std::vector<std::string> list;
  std::set<std::string> listed;
  for (const std::string& name : names)
    if (listed.insert(fold_case(name)).second) list.push_back(name);
  return joined(list, ", ");
}

}  // namespace

void note_gap(const std::string& state_dir, Gap kind, const std::string& name) {
  std::error_code ignored;
  if (!is_directory(path_from(state_dir), ignored)) return;
  create_directories(folder_of_gaps(state_dir, kind), ignored);
  std::ofstream(folder_of_gaps(state_dir, kind) / file_of_gap(name)).close();
}

std::set<std::string> read_gaps(const std::string& state_dir, Gap kind) {
  if (state_dir.empty()) return {};
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator each(folder_of_gaps(state_dir, kind), error), end; each != end;
       each.increment(error))
    names.insert(name_of_gap(each->path().filename().u8string()));
  return names;
}

void clear_gaps(const std::string& state_dir) {
  if (!state_dir.empty()) clusapi::detail::RemoveTree(path_from(state_dir) / "gaps");
}

std::string describe_gaps(Gap kind, const std::set<std::string>& names) {
  switch (kind) {
    case Gap::Missing:
      return "The script's result may be wrong, because these are missing or not simulated: " + list_of_gaps(names) +
             R"(. See "Write your own command" in docs/guides/scripts.md.)";
    case Gap::Supplied:
      return "The script checked whether these exist, and found those of clusapi: " + list_of_gaps(names) +
             ". To use your own stubs, define them without that check, or set CLUSAPI_READERS=0.";
    case Gap::Desktop:
      break;
  }
  return "Windows PowerShell ran without the module of clusapi, so commands such as Restart-Computer and "
         R"(Invoke-Command were not simulated. Begin each script with "Import-Module FailoverClusters".)";
}

}  // namespace clus::launch
