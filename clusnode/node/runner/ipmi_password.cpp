#include "node/runner/ipmi_password.hpp"

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <set>

namespace clus::node {
namespace {

constexpr char kIpmitoolVariable[] = "CLUSNODE_IPMITOOL";

// Returns whether a fence agent is fence_ipmilan under one of its names.
bool calls_ipmitool(const std::filesystem::path& agent) {
  return std::set<std::string>{"fence_ipmilan", "fence_ipmilanplus", "fence_idrac", "fence_ilo3",
                               "fence_ilo4",    "fence_ilo5",        "fence_imm"}
      .contains(agent.filename());
}

}  // namespace

runner::FenceDevice move_ipmi_password(runner::FenceDevice device, std::vector<std::string>& environment) {
  if (!calls_ipmitool(device.agent)) return device;
  auto& options = device.options;
  const auto password = options.extract("password"), older = options.extract("passwd");
  if (!password && !older) return device;
  const auto tool = options.extract("ipmitool_path");
  environment.push_back("IPMI_PASSWORD=" + (password ? password : older).mapped());
  environment.push_back(std::string(kIpmitoolVariable) + '=' + (tool ? tool.mapped() : "/usr/bin/ipmitool"));
  // Make the agent run this program as ipmitool. The /proc path stays valid even if an upgrade replaces the binary.
  options["ipmitool_path"] = "/proc/" + std::to_string(::getpid()) + "/exe";
  options.erase("use_sudo");  // root needs no sudo, which would clear the environment
  options.erase("sudo");
  return device;
}

void become_ipmitool_if_asked(char** arguments) {
  char* const tool = std::getenv(kIpmitoolVariable);
  if (tool == nullptr) return;
  char from_environment[] = "-E";
  std::vector<char*> passed{tool, from_environment};
  for (char** each = arguments + 1; *each != nullptr; ++each) {
    if (std::string_view(*each) == "-P" && each[1] != nullptr)
      ++each;
    else
      passed.push_back(*each);
  }
  passed.push_back(nullptr);
  ::execv(tool, passed.data());
  std::perror(tool);
  ::_exit(127);
}

}  // namespace clus::node
