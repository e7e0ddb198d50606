// Each line of the warnings file has the error code, a checksum of the rule and the text, separated by tabs. Processes
// append without a lock, so readers drop duplicates.
#include "base/warnings.hpp"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <set>

#include "base/cause.hpp"
#include "base/crc32.hpp"
#include "base/error_names.hpp"
#include "base/log.hpp"
#include "base/log_system.hpp"
#include "base/process_identity.hpp"
#include "base/text.hpp"
#include "base/windows_path.hpp"

namespace clus {
namespace {

constexpr std::size_t kMostWarningBytes = std::size_t{256} << 10;

std::string warnings_path(std::string_view state_dir, WarningKind kind) {
  return std::string(state_dir) + (kind == WarningKind::Advisory ? "/advisories" : "/warnings");
}

std::string read_warning_lines(const std::string& path) {
  const auto close = [](std::FILE* file) { (void)std::fclose(file); };
  const ProcessIdentity identity;
#if defined(_WIN32)
  const std::unique_ptr<std::FILE, decltype(close)> file(_wfopen(long_path(path).c_str(), L"rbN"), close);
#else
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "rbe"), close);
#endif
  std::string lines;
  std::array<char, 1024> block{};
  while (file && !std::feof(file.get()) && !std::ferror(file.get()) && lines.size() < kMostWarningBytes)
    lines.append(block.data(), std::fread(block.data(), 1, block.size(), file.get()));
  return lines;
}

std::string key_of_rule(const std::string& call, const Violation& violation) {
  return std::to_string(to_win32(violation.error)) + '\t' + std::to_string(crc_32(call + violation.remedy)) + '\t';
}

std::string text_of_warning(const std::string& call, const Violation& violation, WarningKind kind) {
  // An "option has no effect" notice has its whole text in `remedy`.
  if (call.empty()) return printable(violation.remedy);
  const std::string verdict = kind == WarningKind::Advisory
                                  ? "Windows may fail " + call
                                  : "Windows would fail " + call + " with " + error_in_words(violation.error);
  return printable(verdict + ": " + violation.cause());
}

}  // namespace

Error Violation::refuse() const {
  if (log::is_news("refused " + key_of_rule({}, *this)))
    log::error("A call fails with " + error_in_words(error) + ": " + cause());
  return cause::keep(error, cause());
}

void Warnings::warn(const std::string& call, const Violation& violation, WarningKind kind) const {
  const std::string rule = key_of_rule(call, violation), text = text_of_warning(call, violation, kind);
  if (log::is_news(rule)) log::warning(text);
  if (state_dir.empty()) return;
  const std::string path = warnings_path(state_dir, kind), lines = read_warning_lines(path);
  if (lines.size() >= kMostWarningBytes || lines.find(rule) != std::string::npos) return;
  const ProcessIdentity identity;
  if (auto file = log::system::File::open_log(path)) file->append(rule + text + '\n', false);
}

void Warnings::advise(const std::string& call, const std::string& reason, const std::string& remedy) const {
  warn(call, {.reason = reason, .remedy = remedy}, WarningKind::Advisory);
}

void Warnings::advise_of_no_effect(const std::string& setting, const std::string& why) const {
  advise({}, {}, setting + " has no effect, because " + why + ".");
}

std::vector<StoredWarning> read_warnings(std::string_view state_dir, WarningKind kind) {
  const std::string lines = state_dir.empty() ? std::string() : read_warning_lines(warnings_path(state_dir, kind));
  std::vector<StoredWarning> warnings;
  std::set<std::string> rules;
  for (std::size_t at = 0, end = 0; (end = lines.find('\n', at)) != std::string::npos; at = end + 1) {
    const std::string line = lines.substr(at, end - at);
    const std::size_t cut = line.rfind('\t');
    if (cut != std::string::npos && rules.insert(line.substr(0, cut)).second)
      warnings.push_back({static_cast<std::uint32_t>(std::strtoul(line.c_str(), nullptr, 10)), line.substr(cut + 1)});
  }
  return warnings;
}

Status clear_warnings(std::string_view state_dir) {
  if (state_dir.empty()) return {};
  const ProcessIdentity identity;
  for (const WarningKind kind : {WarningKind::Warning, WarningKind::Advisory}) {
    const std::string path = warnings_path(state_dir, kind);
#if defined(_WIN32)
    const bool is_gone = _wremove(long_path(path).c_str()) == 0 || errno == ENOENT;
#else
    const bool is_gone = std::remove(path.c_str()) == 0 || errno == ENOENT;
#endif
    if (!is_gone) return cause::keep(Error::AccessDenied, "Cannot delete " + path + ".");
  }
  return {};
}

}  // namespace clus
