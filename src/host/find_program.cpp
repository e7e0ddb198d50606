#if defined(_WIN32)
#include <windows.h>

#include "base/windows_path.hpp"
#endif

#include <sys/stat.h>

#include <cstdio>
#include <vector>

#include "base/cause.hpp"
#include "base/own_folders.hpp"
#include "base/process_identity.hpp"
#include "base/text.hpp"
#include "config/caller.hpp"
#include "config/written_path.hpp"
#include "host/host.hpp"

namespace clus::host {
namespace {

constexpr Error kNoLibrary = from_win32(193);  // ERROR_BAD_EXE_FORMAT

#if defined(_WIN32)

constexpr char kProgramFile[] = "clushost.exe";

std::vector<std::string> folders_of_programs() { return {program_folder(), library_folder()}; }

std::FILE* open_plain_file(const std::string& path) { return _wfopen(long_path(path).c_str(), L"rb"); }

#else

constexpr char kProgramFile[] = "clushost";

std::vector<std::string> folders_of_programs() {
  const std::string library = library_folder();
  if (library.empty()) return {program_folder()};
  return {program_folder(), library, library + CLUS_BIN_FROM_LIB "/"};
}

std::FILE* open_plain_file(const std::string& path) {
  struct stat kind = {};
  return stat(path.c_str(), &kind) == 0 && S_ISREG(kind.st_mode) ? std::fopen(path.c_str(), "rbe") : nullptr;
}

#endif

// Returns the first 4 KiB of a file, padded with zeros, or nullopt if the file cannot be opened.
std::optional<std::string> head_of(const std::string& path) {
  std::FILE* const file = open_plain_file(path);
  if (!file) return std::nullopt;
  std::string head(4096, 0);
  [[maybe_unused]] const std::size_t size = std::fread(head.data(), 1, head.size(), file);
  std::fclose(file);
  return head;
}

// Returns the folder of the clushost that matches a resource DLL's bitness, relative to a program folder. `head` is the
// start of the DLL's file, and `shown` is the DLL's name for error messages.
Result<std::string> folder_for(const std::string& shown, const std::string& head) {
  const bool is_elf = head.starts_with("\177ELF"), is_dll = head.starts_with("MZ");
#if defined(_WIN32)
  const auto word = [&](std::size_t at) {
    return at + 2 > head.size()
               ? 0u
               : static_cast<unsigned char>(head[at]) + 256u * static_cast<unsigned char>(head[at + 1]);
  };
  const unsigned machine = is_dll ? word(word(offsetof(IMAGE_DOS_HEADER, e_lfanew)) + 4) : 0;
  if (machine == IMAGE_FILE_MACHINE_AMD64) return std::string(sizeof(void*) == 8 ? "" : "..\\..\\x64\\bin\\");
  if (machine == IMAGE_FILE_MACHINE_I386) return std::string(sizeof(void*) == 4 ? "" : "..\\..\\x86\\bin\\");
  return cause::keep(kNoLibrary,
                     shown + (is_elf ? " is a library for Linux. Use the programs for Linux."
                                     : " is not a DLL for x64 or x86. Name the DLL that your build produces."));
#else
  if (is_elf) return std::string();
  return cause::keep(kNoLibrary, shown + (is_dll ? " is a DLL for Windows. Use the programs for Windows, under Wine."
                                                 : " is not a shared library. Name the .so that your build produces."));
#endif
}

// Returns the path of clushost from the environment variable CLUSAPI_HOST, or an empty string if the variable is not
// set.
Result<std::string> named_program() {
  const std::string written = config::variable_called("CLUSAPI_HOST");
  try {
    return written.empty() ? written : config::configured_path(written, config::system_environment());
  } catch (const config::RefusedPath& refused) {
    return cause::keep(refused.error, "CLUSAPI_HOST " + printable(refused.what()) + '.');
  }
}

}  // namespace

Result<std::string> find_program(const std::string& file) {
  const ProcessIdentity identity;
  const auto head = head_of(file);
  if (!head)
    return cause::keep(Error::FileNotFound,
                       "The resource DLL " + printable(file) + " is not a readable file. Check its path.");
  const auto folder = folder_for(printable(file), *head);
  if (!folder) return folder.error();
  const auto named = named_program();
  if (!named) return named.error();
  std::string program = *named;
  std::vector<std::string> candidates{program};
  if (program.empty()) {
    candidates = folders_of_programs();
    for (std::string& each : candidates) each += *folder + kProgramFile;
    program = candidates.front();
  }
  for (const std::string& each : candidates)
    if (head_of(each)) return each;
  return cause::keep(Error::FileNotFound, "The resource host for " + printable(file) +
                                              " is missing: " + printable(program) +
                                              ". Install the whole package, or set CLUSAPI_HOST to " + kProgramFile +
                                              (folder->empty() ? "." : " of the DLL's bitness."));
}

}  // namespace clus::host
