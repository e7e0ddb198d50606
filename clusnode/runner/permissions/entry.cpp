#include "runner/permissions/entry.hpp"

#include <openssl/sha.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <vector>

#include "base/format.hpp"
#include "base/text.hpp"
#include "base/visit.hpp"
#include "model/hosting/dll_types.hpp"
#include "runner/lock_names.hpp"
#include "runner/permissions/command_line.hpp"
#include "runner/permissions/programs.hpp"

namespace clus::runner {
namespace {

namespace fs = std::filesystem;
using Flaw = std::optional<std::string>;

constexpr char kNoText[] = "a property has a null character, or bytes that are not UTF-8";

bool is_text(std::string_view text) {
  return valid_utf8(text) == text.size() && text.find('\0') == std::string_view::npos;
}

bool is_alphanumeric_or(char c, std::string_view others) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         others.find(c) != std::string_view::npos;
}

bool has_alphanumerics_and(std::string_view text, std::string_view others) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [&](char c) { return is_alphanumeric_or(c, others); });
}

std::map<std::string, std::string> folded(const std::map<std::string, std::string>& parameters) {
  std::map<std::string, std::string> result;
  for (const auto& [name, value] : parameters) result.emplace(fold_case(name), value);
  return result;
}

Flaw flaw_in_health_check(const std::string& url) {
  if (url.empty() || HealthCheck::parse(url)) return std::nullopt;
  return std::string("the health check is not ") + HealthCheck::kExpected;
}

Flaw flaw_in(const ApplicationEntry& entry) {
  if (!is_text(entry.command_line) || !is_text(entry.directory)) return kNoText;
  const auto words = split_command_line(entry.command_line);
  if (!words) return "the command line has a quote that is not closed, or ends with a backslash";
  if (words->empty() || words->front().empty()) return "the command line names no program";
  if (!entry.directory.starts_with('/')) return "the directory does not begin with /";
  if (!has_alphanumerics_and(entry.user, "._-@$") || entry.user.starts_with('-')) return "the user has no valid name";
  return flaw_in_health_check(entry.health_check);
}

// Returns why a unit's entry is invalid, if it is. Only .service units are accepted, because no other kind can be bound
// to the runner so that it dies with the runner.
Flaw flaw_in(const UnitEntry& entry) {
  const std::string& unit = entry.unit;
  if (!is_text(entry.parameters)) return kNoText;
  if (!has_alphanumerics_and(unit, ":_.@-\\") || !is_alphanumeric_or(unit.front(), "_") || unit.size() > 200 ||
      !unit.ends_with(".service") || unit.ends_with("@.service"))
    return "the name is not a systemd service name, such as nginx or postgresql@15-main.service";
  if (unit == "clusnode.service" || unit == "clusapi-etcd.service" || unit == "clusapi-runner.service")
    return "the site itself depends on this service";
  return flaw_in_health_check(entry.health_check);
}

Flaw flaw_in(const AgentEntry& entry) {
  if (!is_text(entry.path)) return kNoText;
  if (!entry.path.starts_with('/')) return "the path of the agent does not begin with /";
  for (const auto& [name, value] : entry.parameters) {
    if (!has_alphanumerics_and(name, "_")) return "the name of a parameter has more than letters, digits and _";
    if (!is_text(value)) return kNoText;
  }
  if (folded(entry.parameters).size() != entry.parameters.size()) return "two parameters differ only in their case";
  return std::nullopt;
}

Flaw flaw_in(const DllEntry& entry) {
  if (!is_text(entry.type) || !is_text(entry.path)) return kNoText;
  if (const Status named = model::check_dll_type(entry.type); !named)
    return named.error() == Error::InvalidName ? "no resource type can have this name" : "the type is built in";
  if (!entry.path.starts_with('/')) return "the path of the library does not begin with /";
  return std::nullopt;
}

// Returns a lock name made of `kind`, the program's file name and a hash of `parts`. The parts are separated by zero
// bytes, which none contains, so different lists never give the same hash input.
std::string hashed_lock(const char* kind, const fs::path& program, const std::vector<std::string>& parts) {
  constexpr std::size_t kLongestStem = 24;
  std::string bytes;
  for (const std::string& part : parts) bytes += part + '\0';
  return kind + fit_for_lock(program.filename().native().substr(0, kLongestStem)) + '-' + digest_of(bytes);
}

std::string lock_for(const ApplicationEntry& entry) {
  std::vector<std::string> parts = *split_command_line(entry.command_line);
  parts.push_back((fs::path(entry.directory) / "").lexically_normal());
  return hashed_lock(kApplicationLocks, parts.front(), parts);
}

std::string lock_for(const UnitEntry& entry) { return lock_of_unit(entry.unit); }

std::string lock_for(const AgentEntry& entry) {
  std::vector<std::string> parts{fs::path(entry.path).lexically_normal()};
  for (const auto& [name, value] : folded(entry.parameters)) parts.insert(parts.end(), {name, value});
  return hashed_lock(kAgentLocks, parts.front(), parts);
}

std::string lock_for(const DllEntry& entry) {
  return hashed_lock(kDllLocks, fit_for_lock(entry.type), {fold_case(entry.type)});
}

Outcome refusal_for(const PathFlaw& flaw) {
  if (flaw.is_missing) return {Error::FileNotFound, flaw.why + " Install it on this machine."};
  return {Error::AccessDenied, flaw.why};
}

std::optional<uid_t> id_of_user(const std::string& name) {
  passwd entry = {};
  passwd* found = nullptr;
  std::array<char, 16'384> texts{};
  ::getpwnam_r(name.c_str(), &entry, texts.data(), texts.size(), &found);
  return found == nullptr ? std::nullopt : std::optional(found->pw_uid);
}

Verdict grant_for(const ApplicationEntry& entry) {
  const auto user = id_of_user(entry.user);
  if (!user)
    return Outcome{Error::NoneMapped,
                   "This machine has no user " + entry.user + ". Add it, or allow the application for another --user."};
  std::vector<std::string> words = *split_command_line(entry.command_line);
  const auto program = find_program(words.front(), entry.directory);
  if (!program)
    return Outcome{Error::FileNotFound, "No system folder contains the program " + as_c_string(words.front()) +
                                            ". Install it on this machine, or give its path."};
  // Programs load code and settings from their working directory, so only root and the program's own user may control
  // it.
  if (const auto flaw = flaw_of_path(entry.directory, *user)) return refusal_for(*flaw);
  if (const auto flaw = flaw_of_program(*program, entry.directory)) return refusal_for(*flaw);
  words.front() = *program;
  return Grant{.lock = lock_for(entry),
               .lingers = !entry.ends_with_processes,
               .what = ApplicationGrant{.arguments = words, .directory = entry.directory, .user = entry.user},
               .health_check = HealthCheck::parse(entry.health_check)};
}

// Returns the permission to run a unit, but refuses name prefixes such as "systemd-" and clusapi's own units. They are
// refused here, not when parsing, so that an older allowlist that has them stays valid.
Verdict grant_for(const UnitEntry& entry) {
  const std::string& unit = entry.unit;
  if (unit.substr(0, std::min(unit.find('@'), unit.rfind('.'))).ends_with('-'))
    return Outcome{Error::InvalidName, "systemd applies the settings of " + unit +
                                           " to all units whose names begin alike. Set ServiceName to one of them."};
  if (unit == "clusapi-allowlist.service" || unit.starts_with("clusapi-guard-"))
    return Outcome{Error::InvalidName, unit + " is part of clusapi. Set ServiceName to another unit."};
  return Grant{.lock = lock_for(entry),
               .lingers = !entry.ends_with_processes,
               .what = ServiceGrant{.unit = entry.unit, .parameters = entry.parameters},
               .health_check = HealthCheck::parse(entry.health_check)};
}

Verdict grant_for(const AgentEntry& entry) {
  if (const auto flaw = flaw_of_program(entry.path, "/")) return refusal_for(*flaw);
  return Grant{.lock = lock_for(entry),
               .lingers = !entry.ends_with_processes,
               .what = ScriptGrant{.path = entry.path, .parameters = entry.parameters}};
}

Verdict grant_for(const DllEntry& entry) {
  if (const auto flaw = flaw_of_path(entry.path)) return refusal_for(*flaw);
  return Grant{.lock = lock_for(entry),
               .lingers = !entry.ends_with_processes,
               .what = DllGrant{.type = entry.type, .path = entry.path}};
}

}  // namespace

std::string full_unit_name(const std::string& name) {
  for (const char* suffix : {".service", ".socket", ".device", ".mount", ".automount", ".swap", ".target", ".path",
                             ".timer", ".slice", ".scope"})
    if (name.ends_with(suffix)) return name;
  return name + ".service";
}

std::optional<std::string> flaw_of(const Entry& entry) {
  return std::visit([](const auto& each) { return flaw_in(each); }, entry);
}

bool have_same_properties(const Entry& a, const Entry& b) {
  return std::visit(overloaded{[](const ApplicationEntry& x, const ApplicationEntry& y) {
                                 return x.command_line == y.command_line && x.directory == y.directory &&
                                        x.uses_network_name == y.uses_network_name && x.health_check == y.health_check;
                               },
                               [](const UnitEntry& x, const UnitEntry& y) {
                                 return x.unit == y.unit && x.parameters == y.parameters &&
                                        x.health_check == y.health_check;
                               },
                               [](const AgentEntry& x, const AgentEntry& y) {
                                 return x.path == y.path && folded(x.parameters) == folded(y.parameters);
                               },
                               [](const DllEntry& x, const DllEntry& y) { return same_folded(x.type, y.type); },
                               [](const auto&, const auto&) { return false; }},
                    a, b);
}

std::string lock_of(const Entry& entry) {
  return std::visit([](const auto& each) { return lock_for(each); }, entry);
}

Verdict grant_of(const Entry& entry) {
  return std::visit([](const auto& each) { return grant_for(each); }, entry);
}

std::string digest_of(std::string_view bytes) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  ::SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest.data());
  return to_hex(bytes_in(digest).substr(0, digest.size() / 2));
}

}  // namespace clus::runner
