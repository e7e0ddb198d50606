#include "runner/permissions/programs.hpp"

#include <elf.h>

#include <algorithm>
#include <array>
#include <fstream>

#include "base/text.hpp"
#include "runner/permissions/command_line.hpp"

namespace clus::runner {
namespace {

using File = std::filesystem::path;

constexpr std::array kProgramFolders{"/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"};

std::string bytes_at(std::istream& file, std::uint64_t offset, std::size_t most) {
  std::string bytes(most, '\0');
  file.clear();
  file.seekg(static_cast<std::streamoff>(offset));
  file.read(bytes.data(), static_cast<std::streamsize>(most));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

template <class T>
T struct_at(std::istream& file, std::uint64_t offset) {
  T value{};
  bytes_at(file, offset, sizeof value).copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

template <class Header, class Segment>
std::string loader_of(std::istream& file) {
  constexpr std::size_t kLongestPath = 4'096;
  const auto header = struct_at<Header>(file, 0);
  for (std::uint64_t at = 0; at < header.e_phnum; ++at) {
    const auto segment = struct_at<Segment>(file, header.e_phoff + at * sizeof(Segment));
    if (segment.p_type != PT_INTERP) continue;
    const std::string text = bytes_at(file, segment.p_offset, kLongestPath);
    return text.substr(0, text.find('\0'));
  }
  return {};
}

struct Interpreter {
  std::string path{};      // empty if the program needs no interpreter
  std::string argument{};  // the rest of the "#!" line, which the kernel passes as one argument
};

Interpreter interpreter_of(const File& program) {
  constexpr std::size_t kReadByKernel = 256;
  std::ifstream file;
  if (std::error_code none; is_regular_file(program, none)) file.open(program, std::ios::binary);
  const std::string head = bytes_at(file, 0, kReadByKernel);
  if (head.starts_with(ELFMAG) && head.size() > EI_CLASS)
    return {head[EI_CLASS] == ELFCLASS32 ? loader_of<Elf32_Ehdr, Elf32_Phdr>(file)
                                         : loader_of<Elf64_Ehdr, Elf64_Phdr>(file)};
  if (!head.starts_with("#!")) return {};
  const std::string line(trimmed(head.substr(0, std::min(head.find('\n'), head.find('\0'))).substr(2), " \t"));
  const std::size_t end = std::min(line.find_first_of(" \t"), line.size());
  return {line.substr(0, end), std::string(trimmed(line.substr(end), " \t"))};
}

// Returns the name of the program that env runs for this "#!" argument, or nothing if that depends on options,
// variables or another PATH.
std::optional<std::string> command_of_env(const std::string& argument) {
  std::vector<std::string> words{argument};
  if (argument.starts_with("-S")) words = split_command_line(argument.substr(2)).value_or(std::vector<std::string>());
  for (const std::string& word : words) {
    if (word.empty() || word.starts_with('-') || word.starts_with("PATH=")) break;
    if (word.find('=') != std::string::npos) continue;
    if (word.find('$') == std::string::npos) return word;
    break;
  }
  return std::nullopt;
}

std::optional<PathFlaw> flaw_at_depth(const File& program, const File& directory, int depth);

// Checks that only root can change the program that "#!/usr/bin/env" will run. env searches PATH at each start, and
// skips files that its user cannot execute, so all earlier folders of PATH are checked too.
std::optional<PathFlaw> flaw_behind_env(const std::string& argument, const File& directory, int depth) {
  const auto name = command_of_env(argument);
  if (!name)
    return PathFlaw{.why = "Cannot determine which program env runs for " + as_c_string(argument) +
                           ". Put the path of that program after #!."};
  if (name->find('/') != std::string::npos) return flaw_at_depth(directory / *name, directory, depth);
  bool is_found = false;
  for (const char* folder : kProgramFolders) {
    const File candidate = File(folder) / *name;
    std::error_code none;
    const auto found = status(candidate, none);
    const auto flaw = flaw_at_depth(candidate, directory, depth);
    if (flaw && (!flaw->is_missing || exists(found))) return flaw;
    is_found = is_found || !flaw;
    if (is_regular_file(found) &&
        (found.permissions() & std::filesystem::perms::others_exec) != std::filesystem::perms::none)
      break;
  }
  if (is_found) return std::nullopt;
  return PathFlaw{true, "No system folder contains the program " + as_c_string(*name) + "."};
}

std::optional<PathFlaw> flaw_at_depth(const File& program, const File& directory, int depth) {
  constexpr int kMostInterpreters = 8;
  if (depth > kMostInterpreters) return PathFlaw{.why = "The interpreters form a loop. Correct their #! lines."};
  if (auto flaw = flaw_of_path(program)) return flaw;
  const Interpreter interpreter = interpreter_of(program);
  if (interpreter.path.empty()) return std::nullopt;
  auto flaw = flaw_at_depth(directory / interpreter.path, directory, depth + 1);
  if (!flaw && File(interpreter.path).filename() == "env")
    flaw = flaw_behind_env(interpreter.argument, directory, depth + 1);
  if (flaw && depth == 0) flaw->why = as_c_string(program.native()) + " needs an interpreter. " + flaw->why;
  return flaw;
}

}  // namespace

std::optional<File> find_program(const std::string& name, const File& directory) {
  if (name.find('/') != std::string::npos) return directory / name;
  for (const char* folder : kProgramFolders)
    if (std::error_code none; is_regular_file(File(folder) / name, none)) return File(folder) / name;
  return std::nullopt;
}

std::optional<PathFlaw> flaw_of_program(const File& program, const File& directory) {
  return flaw_at_depth(program, directory, 0);
}

}  // namespace clus::runner
