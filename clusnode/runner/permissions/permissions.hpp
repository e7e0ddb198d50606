#pragma once
// Checks resources against the allowlist, the local file in which root lists what may run on this machine. Nothing in
// the cluster's state can permit a program.
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "base/clock.hpp"
#include "model/hosting/assignments.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner {

// Names and addresses that no resource may take, whatever the allowlist says.
struct Reserved {
  std::vector<std::string> names{};  // the names of the site's machines
  std::vector<Ip> addresses{};       // the addresses of the site's machines, and this machine's gateways
};

struct Watchdog {
  std::filesystem::path device{};
  Millis timeout_ms = 0;
};

using Verdict = std::variant<Grant, Outcome>;  // a Grant permits the resource; an Outcome says why it is refused

// Answers queries from the allowlist file, and reloads the file when it has changed. A file that is missing, invalid or
// writable by other users permits nothing, and each refusal says why. Not thread-safe.
class Permissions {
 public:
  virtual ~Permissions() = default;

  // Returns the grant for a resource, or why it is refused. With EnableDhcp, picks the first allowed address for which
  // `is_taken` is false, starting with the resource's previous address. The resource's name is used only in messages.
  virtual Verdict judge(const model::Assignment& assignment, const Reserved& reserved,
                        const std::function<bool(const Grant&)>& is_taken) = 0;

  // Returns the host name with those of its addresses that the allowlist permits. Returns nothing unless the name and
  // at least one address are permitted.
  virtual std::optional<NameGrant> judge(const model::HostName& name, const Reserved& reserved) = 0;

  // Returns the permission to load a resource type's DLL, or a refusal. The result's `lock` is never acquired, because
  // each resource has its own.
  virtual Verdict judge_dll(const std::string& type) = 0;
  virtual std::vector<DllGrant> listed_dlls() = 0;  // all DLLs of the allowlist, even those that cannot run

  // Returns the grant of the allowlist's agent or unit with this lock name, or nothing if none is listed or can run.
  virtual std::optional<Grant> find(const std::string& lock) = 0;

  virtual std::set<std::string> listed_units() = 0;
  virtual std::optional<Watchdog> watchdog() = 0;
};

// Opens the allowlist `file`. `machine` is this machine's name, for use in error messages.
std::unique_ptr<Permissions> open_permissions(const std::filesystem::path& file, const std::string& machine);

}  // namespace clus::runner
