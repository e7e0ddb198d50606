#include "launch/libraries_posix.hpp"

#include <dlfcn.h>

#include <cstdlib>
#include <fstream>
#include <stdexcept>

#include "config/caller.hpp"

namespace clus::launch {
namespace {

// Creates a link to the library for each common spelling of its name. Windows ignores the case of DLL names, but for
// DllImport("NAME"), .NET on Linux looks for libNAME.so with the exact spelling.
void link_spellings(const std::filesystem::path& library, std::initializer_list<const char*> spellings) {
  if (!exists(library)) return;
  for (const char* spelling : spellings) {
    for (const char* extension : {"", ".dll", ".Dll", ".DLL"}) {
      const auto link = library.parent_path() / (std::string("lib") + spelling + extension + ".so");
      if (!exists(link)) create_symlink(library, link);
    }
  }
}

// Adds our hook library to LD_PRELOAD, so that the descendants that load it can see a simulated computer name and
// cannot shut down the real machine. LD_PRELOAD has no quoting, so if the path has special characters, the library is
// linked into `folder` and found through LD_LIBRARY_PATH.
void preload_hooks(const std::filesystem::path& library, const std::filesystem::path& folder, ChildSetup& setup) {
  if (!exists(library)) throw std::runtime_error(library.string() + " is missing");
  // The loader would ignore a library that it cannot load, and run the program without its guards.
  if (!load_hooks(library.parent_path())) throw std::runtime_error(dlerror());
  const bool is_plain = library.string().find_first_of(" :$") == std::string::npos;
  if (!is_plain) {
    create_directory(folder);
    create_symlink(library, folder / library.filename());
  }
  setup.prepend("LD_PRELOAD", is_plain ? library : library.filename());
  setup.prepend("ASAN_OPTIONS", "verify_asan_link_order=0");  // lets ASan programs start with a preload
}

// Puts wrapper scripts for sudo and the like, and for Windows programs under WSL, first in PATH. Those programs ignore
// LD_PRELOAD, so a command such as "sudo reboot" must be intercepted in their parent. The wrapper's shell is a parent
// with our hooks, which a fixture's own process and Go programs lack.
void interpose_shell(const std::filesystem::path& folder, ChildSetup& setup) {
  if (!secure_getenv("PATH")) return;  // setting PATH would hide the default folders
  const auto interpose = [&](const std::string& name, const std::string& program) {
    create_directory(folder);
    std::ofstream(folder / name) << "#!/bin/sh\nexec '" << program << "' \"$@\"\n";
    permissions(folder / name, std::filesystem::perms::owner_all);
    setup.prepend("PATH", folder);
  };
  for (const std::string name : {"sudo", "doas", "pkexec"})
    if (const std::string program = locate_program(name); program == "/usr/bin/" + name || program == "/bin/" + name)
      interpose(name, program);
  if (!is_under_wsl()) return;
  for (const std::string name : {"shutdown.exe", "cmd.exe", "powershell.exe", "pwsh.exe"})
    if (const std::string program = locate_program(name); !program.empty() && program.find('\'') == std::string::npos)
      interpose(name, program);
}

void link_libraries(const std::filesystem::path& source, const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  if (folder.string().find_first_of(":;") != std::string::npos)
    throw std::runtime_error("LD_LIBRARY_PATH cannot contain " + folder.string() +
                             "; set TMPDIR to a path without : and ;");
  fs::create_directory(folder);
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

void* load_hooks(const std::filesystem::path& folder) {
  return dlopen((folder / "libclusapi-preload.so").c_str(), RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
}

bool is_under_wsl() { return !config::variable_called("WSL_DISTRO_NAME").empty(); }

void offer_libraries(const Installation& installation, const std::filesystem::path& folder, ChildSetup& setup) try {
  if (installation.library_folder.empty()) throw std::runtime_error("the folder of the libraries is unknown");
  setup.variables["CLUSCTL_PROGRAM"] = installation.clusctl;
  preload_hooks(installation.library_folder + "libclusapi-preload.so", folder, setup);
  link_libraries(installation.library_folder, folder);
  setup.prepend("LD_LIBRARY_PATH", folder);
  interpose_shell(folder / ".programs", setup);
} catch (const std::runtime_error& error) {
  setup.obstacle = error.what();
}

}  // namespace clus::launch
