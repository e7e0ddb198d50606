#include "runner/network/dns_update.hpp"

#include <unistd.h>

#include <algorithm>
#include <system_error>

#include "runner/network/label.hpp"
#include "runner/tool.hpp"

namespace clus::runner::network {
namespace {

constexpr std::chrono::seconds kNsupdateLimit{30};

// Windows' error code for a DNS response is 9000 plus the server's response code.
constexpr Error kNameExists = from_win32(9006), kNoSuchRecords = from_win32(9008), kBadKey = from_win32(9017);
constexpr Error kBadPacket = from_win32(9502), kBadName = from_win32(9560);

struct Symptom {
  std::string_view words;  // text to look for in the output of nsupdate
  Error status;
  const char* remedy;
};

constexpr char kCheckKey[] = "Check that the key file has a key which the server knows.";
constexpr char kCheckZone[] = "Check that the server is the primary one of the zone.";
constexpr char kCheckLog[] = "See the server's log.";
constexpr char kCheckServer[] = "Check that the server runs, and can be reached by TCP.";

constexpr Symptom kSymptoms[] = {
    {"failed: NXRRSET", kNoSuchRecords, kCheckLog},
    {"failed: YXDOMAIN", kNameExists, "The name has another owner: delete its records, or choose another name."},
    {"could not read key", kBadKey, kCheckKey},
    {"BADSIG", from_win32(9016), kCheckKey},
    {"BADKEY", kBadKey, kCheckKey},
    {"BADTIME", from_win32(9018), "Set the clocks of this machine and of the server."},
    {"failed: FORMERR", from_win32(9001), kCheckLog},
    {"failed: SERVFAIL", from_win32(9002), kCheckLog},
    {"failed: NXDOMAIN", from_win32(9003), kCheckZone},
    {"failed: NOTIMP", from_win32(9004), "Specify a server that accepts dynamic updates."},
    {"failed: REFUSED", from_win32(9005), "Allow the key to update the name's A, AAAA and TXT records."},
    {"failed: NOTAUTH", from_win32(9009), kCheckZone},
    {"failed: NOTZONE", from_win32(9010), kCheckZone},
    {"Communication with", Error::Timeout, kCheckServer},
    {"timed out", Error::Timeout, kCheckServer},
};

const char* find_nsupdate() {
  for (const char* const path : {"/usr/bin/nsupdate", "/usr/local/bin/nsupdate"})
    if (::access(path, X_OK) == 0) return path;
  return nullptr;
}

Outcome diagnose(const ToolResult& result) {
  if (result.exit_status == 0) return {};
  std::string output = result.output + (result.has_timed_out ? "timed out" : "");
  while (output.ends_with('\n')) output.pop_back();
  std::ranges::replace(output, '\n', ' ');
  const std::string told = output.empty() ? "nsupdate failed without output. " : "nsupdate says \"" + output + "\". ";
  for (const Symptom& symptom : kSymptoms)
    if (output.find(symptom.words) != std::string::npos) return {symptom.status, told + symptom.remedy};
  return {kBadPacket, told + kCheckLog};
}

Outcome run_nsupdate(const DnsServer& server, const std::string& commands, const std::stop_token& token) try {
  const char* const program = find_nsupdate();
  if (!program) return {Error::FileNotFound, "The program nsupdate is missing. Install bind9-dnsutils."};
  // "-v" selects TCP, so that a closed port fails at once.
  ToolCall call{.arguments = {program, "-v", "-t", "10"}, .input = commands, .limit = kNsupdateLimit};
  if (!server.key_file.empty()) call.arguments.insert(call.arguments.end(), {"-k", server.key_file});
  return diagnose(run_tool(call, token));
} catch (const std::system_error& error) {
  return {Error::NoSystemResources,
          std::string("nsupdate cannot be run (") + error.what() + "). Check the limits of the runner's process."};
}

}  // namespace

Outcome register_name(const NameGrant& name, const std::stop_token& token) {
  const DnsServer& server = name.dns.value();
  if (!is_plain(name.label) || !is_plain(name.owner) || !is_plain(server.zone, "._"))
    return {kBadName, "The name or its zone has characters other than letters, digits and hyphens. Correct it."};
  const std::string zone = server.zone.ends_with('.') ? server.zone : server.zone + '.';
  const std::string host = name.label + '.' + zone, mark = " TXT \"clusapi=" + name.owner + "\"\n";
  const std::string target =
      "server " + server.address.text() + ' ' + std::to_string(server.port) + "\nzone " + zone + '\n';
  const std::string add = "update add " + host + ' ' + std::to_string(std::min<std::uint32_t>(name.ttl_s, INT32_MAX));
  std::string records = add + mark;
  for (const Ip& address : name.addresses) records += add + (address.v6 ? " AAAA " : " A ") + address.text() + '\n';
  const std::string if_ours =
      "prereq yxrrset " + host + mark + "update delete " + host + " A\nupdate delete " + host + " AAAA\n";
  Outcome outcome = run_nsupdate(server, target + if_ours + records + "send\n", token);
  if (outcome.status != kNoSuchRecords) return outcome;
  return run_nsupdate(server, target + "prereq nxdomain " + host + '\n' + records + "send\n", token);
}

}  // namespace clus::runner::network
