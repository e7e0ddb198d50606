#include <cstdlib>
#include <filesystem>

#include "config/caller.hpp"
#include "launch/adoption.hpp"
#include "launch/processes_posix.hpp"

namespace clus::launch {

// Creates a temporary folder with links to our libraries, for child processes to load. The folder is separate from the
// test's state folder, because the children may outlive the test.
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
