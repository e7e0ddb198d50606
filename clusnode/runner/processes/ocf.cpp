#include "runner/processes/ocf.hpp"

#include <sys/stat.h>
#include <sys/utsname.h>

#include <algorithm>
#include <filesystem>

#include "base/text.hpp"
#include "runner/processes/output.hpp"

namespace clus::runner::processes::ocf {
namespace {

// Returns an agent's OCF_RESOURCE_INSTANCE. Replaces colons, because agents read what follows a colon as a clone
// number.
std::string instance_of(const ScriptGrant& grant, const std::string& lock) {
  std::string name = flat_name(lock);
  if (!grant.instance.empty()) name = name.substr(0, name.rfind('-') + 1) + grant.instance;
  std::replace(name.begin(), name.end(), ':', '_');
  return name;
}

}  // namespace

Command prepare(const ScriptGrant& grant, const std::string& lock, const Action& action) {
  // The agents' state folder. systemd creates it at boot, but a container lacks it.
  constexpr const char* kStateFolder = "/run/resource-agents";
  if (::mkdir(kStateFolder, 0) == 0) ::chmod(kStateFolder, 01755);

  utsname machine{};
  ::uname(&machine);
  auto parameters = grant.parameters;
  parameters.insert({{"CRM_meta_name", action.name},
                     {"CRM_meta_on_node", machine.nodename},
                     {"CRM_meta_timeout", std::to_string(action.timeout_ms)},
                     {"CRM_meta_interval", std::to_string(action.interval_ms)}});

  const std::filesystem::path path = grant.path;
  const Account root = find_account("root");
  Command command{.arguments = {grant.path, action.name}, .environment = environment_of(root), .account = root};
  command.environment.insert(
      command.environment.end(),
      {"OCF_ROOT=/usr/lib/ocf", "OCF_RA_VERSION_MAJOR=1", "OCF_RA_VERSION_MINOR=1",
       "OCF_RESOURCE_INSTANCE=" + instance_of(grant, lock), "OCF_RESOURCE_TYPE=" + path.filename().string(),
       "OCF_RESOURCE_PROVIDER=" + path.parent_path().filename().string(),
       "OCF_EXIT_REASON_PREFIX=" + std::string(kReasonPrefix), "HA_LOGFACILITY=none"});
  if (std::string_view(action.name) == "monitor") {
    const auto level = parameters.find("OCF_CHECK_LEVEL");
    const bool is_deep = action.is_thorough && level != parameters.end();
    command.environment.push_back("OCF_CHECK_LEVEL=" + (is_deep ? level->second : "0"));
  }
  for (const auto& [name, value] : parameters) {
    if (name.empty() || name.find('=') != std::string::npos)
      throw Failure(Error::InvalidParameter,
                    "\"" + printable(name) + "\" cannot be the name of an agent's parameter. Delete that property.");
    command.environment.push_back("OCF_RESKEY_" + name + '=' + value);
  }
  return command;
}

Meaning meaning_of(int status) {
  switch (status) {
    case 1:
      return {Error::GenFailure, "an error"};
    case 2:
      return {Error::InvalidParameter, "wrong parameters", true};
    case 3:
      return {Error::CallNotImplemented, "not implemented"};
    case 4:
      return {Error::AccessDenied, "not permitted", true};
    case 5:
      return {Error::FileNotFound, "not installed", true};
    case 6:
      return {Error::BadConfiguration, "not configured", true};
    case kNotRunning:
      return {kServiceNotActive, "not running"};
    case 8:
    case 9:
    case 191:
      return {Error::InvalidState, "promoted, which the cluster never asks for"};
    case kDegraded:
      return {Error::GenFailure, "degraded"};
    default:
      return {};
  }
}

bool is_active(int status) {
  return status == kSuccess || status == kDegraded || meaning_of(status).error == Error::InvalidState;
}

}  // namespace clus::runner::processes::ocf
