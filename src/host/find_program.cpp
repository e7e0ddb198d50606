#if defined(_WIN32)
#include <windows.h>

#include "base/windows_path.hpp"
#else
#include <unistd.h>
#endif

#include <sys/stat.h>

#include <cstdio>
#include <cstdlib>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "host/host.hpp"

namespace clus::host {
namespace {

constexpr Error kNoLibrary = from_win32(193);  // ERROR_BAD_EXE_FORMAT

#if defined(_WIN32)

constexpr char kProgramFile[] = "clushost.exe";

std::string narrow(const wchar_t* text) { return to_utf8(reinterpret_cast<const char16_t*>(text)).value_or(""); }

std::string own_path() {
  std::wstring path(32'768, 0);
  GetModuleFileNameW(nullptr, path.data(), static_cast<DWORD>(path.size()));
  return narrow(path.c_str());
}

std::string named_program() {
  const wchar_t* const name = _wgetenv(L"CLUSAPI_HOST");
  return name ? narrow(name) : "";
}

std::FILE* open_plain_file(const std::string& path) { return _wfopen(long_path(path).c_str(), L"rb"); }

#else

constexpr char kProgramFile[] = "clushost";

std::string own_path() {
  char path[4096] = {};
  return readlink("/proc/self/exe", path, sizeof path - 1) > 0 ? path : "";
}

std::string named_program() {
  const char* const name = std::getenv("CLUSAPI_HOST");
  return name ? name : "";
}

std::FILE* open_plain_file(const std::string& path) {
  struct stat kind = {};
  return stat(path.c_str(), &kind) == 0 && S_ISREG(kind.st_mode) ? std::fopen(path.c_str(), "rbe") : nullptr;
}

#endif

// Returns the first bytes of a file, with zeros behind its end. Nothing if it cannot be read.
std::optional<std::string> head_of(const std::string& path) {
  std::FILE* const file = open_plain_file(path);
  if (!file) return std::nullopt;
  std::string head(4096, 0);
  [[maybe_unused]] const std::size_t size = std::fread(head.data(), 1, head.size(), file);
  std::fclose(file);
  return head;
}

// Returns the folder of the host for a library, as seen from that of this program.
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
  return cause::keep(kNoLibrary, shown + (is_elf ? " is a library for Linux. Use the programs for Linux."
                                                 : " is no DLL for x64 or x86. Name the DLL that your build makes."));
#else
  if (is_elf) return std::string();
  return cause::keep(kNoLibrary, shown + (is_dll ? " is a DLL for Windows. Use the programs for Windows, under Wine."
                                                 : " is no shared library. Name the .so that your build makes."));
#endif
}

}  // namespace

Result<std::string> find_program(const std::string& file) {
  const auto head = head_of(file);
  if (!head)
    return cause::keep(Error::FileNotFound,
                       "The resource DLL " + printable(file) + " is no file that can be read. Check its path.");
  const auto folder = folder_for(printable(file), *head);
  if (!folder) return folder.error();
  std::string program = named_program();
  program.erase(program.find_last_not_of("\r\n") + 1);
  if (program.empty()) {
    const std::string own = own_path();
    program = own.substr(0, own.find_last_of("/\\") + 1) + *folder + kProgramFile;
  }
  if (head_of(program)) return program;
  return cause::keep(Error::FileNotFound, "The host for " + printable(file) + " is missing: " + printable(program) +
                                              ". Install the whole package, or let CLUSAPI_HOST name " + kProgramFile +
                                              (folder->empty() ? "." : " of the DLL's bitness."));
}

}  // namespace clus::host
