#include <cstdlib>
#include <filesystem>

#include "config/caller.hpp"
#include "launch/adoption.hpp"
#include "launch/processes_posix.hpp"

namespace clus::launch {

// Creates a temporary folder for the links to our libraries. The links are not in the state folder, because programs
// that outlive that folder may still need them.
Adoption::Adoption(const Installation& installation) {
  for (const std::string& parent : {config::variable_called("TMPDIR"), std::string("/tmp")}) {
    std::string folder = parent + "/clusapi-libraries-XXXXXX";
    if (link_folder_.empty() && parent.starts_with('/') && mkdtemp(folder.data())) link_folder_ = folder;
  }
  setup_ = prepare_children(installation, link_folder_);
}

Adoption::~Adoption() {
  try {
    if (!link_folder_.empty() && processes_marked_by({link_folder_}).empty()) std::filesystem::remove_all(link_folder_);
  } catch (const std::exception&) {  // harmless: a few links remain in the temporary folder
  }
}

}  // namespace clus::launch
