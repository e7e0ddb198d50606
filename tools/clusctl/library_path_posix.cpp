#include "library_path_posix.hpp"

#include <dlfcn.h>

#include <cstdio>
#include <cstdlib>
#include <stdexcept>

#include "messages.hpp"
#include "process.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

// Windows ignores the case of a DLL's name. For DllImport("NAME"), .NET on Linux looks for libNAME.so as it is spelled.
void link_spellings(const std::filesystem::path& library, std::initializer_list<const char*> spellings) {
  if (!exists(library)) return;
  for (const char* spelling : spellings) {
    for (const char* extension : {"", ".dll", ".Dll", ".DLL"}) {
      const auto link = library.parent_path() / (std::string("lib") + spelling + extension + ".so");
      if (!exists(link)) create_symlink(library, link);
    }
  }
}

void link_libraries(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  if (folder.string().find_first_of(":;") != std::string::npos)
    throw std::runtime_error("LD_LIBRARY_PATH cannot contain " + folder.string() +
                             "; set TMPDIR to a path without : and ;");
  Dl_info library{};
  if (dladdr(dlsym(RTLD_NEXT, "CreateCluster"), &library) == 0) throw std::runtime_error("their folder is unknown");
  fs::create_directory(folder);
  const fs::path source = fs::canonical(library.dli_fname).parent_path();
  for (const std::string name : {"libclusapi.so", "libresutils.so", "libclusapi-net.so"}) {
    const std::string soname = name + ".1";
    const fs::path file = source / (fs::exists(source / soname) ? soname : name);  // a package may have only one name
    if (!fs::exists(file)) continue;
    fs::create_symlink(file, folder / name);
    fs::create_symlink(file, folder / soname);
  }
  link_spellings(folder / "libclusapi.so", {"clusapi", "Clusapi", "ClusApi", "ClusAPI", "CLUSAPI"});
  link_spellings(folder / "libresutils.so", {"resutils", "Resutils", "ResUtils", "RESUTILS"});
}

}  // namespace

LibraryPath::LibraryPath(std::filesystem::path folder) : folder_(std::move(folder)) {
  try {
    link_libraries(folder_);
  } catch (const std::runtime_error& error) {
    warn(std::string("The command may not find the cluster libraries: ") + error.what());
    return;
  }
  std::string path = folder_.string();
  if (const char* const before = std::getenv("LD_LIBRARY_PATH"); before && *before) path.append(":").append(before);
  set_variable("LD_LIBRARY_PATH", path.c_str());
}

LibraryPath::~LibraryPath() {
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

}  // namespace clusctl
