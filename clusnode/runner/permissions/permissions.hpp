#pragma once
// What root lets run on this machine. The state of a cluster is a wish, and never a permission.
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

// What no resource may take, whatever the file says.
struct Reserved {
  std::vector<std::string> names{};  // of the machines of the site
  std::vector<Ip> addresses{};       // of those machines, and this one's gateways
};

struct Watchdog {
  std::filesystem::path device{};
  Millis timeout_ms = 0;
};

using Verdict = std::variant<Grant, Outcome>;  // an outcome is a refusal

// Reads the file anew when it has changed. A file that is missing, wrong or not root's alone permits nothing, and each
// refusal says why. For one thread.
class Permissions {
 public:
  virtual ~Permissions() = default;

  // `is_taken` is asked about the addresses that EnableDhcp could get, the one that it had first. The name of the
  // assignment stands in the remedy only.
  virtual Verdict judge(const model::Assignment& assignment, const Reserved& reserved,
                        const std::function<bool(const Grant&)>& is_taken) = 0;

  // Returns a name with those of its addresses that the file permits; nothing unless it permits the name and one.
  virtual std::optional<NameGrant> judge(const model::HostName& name, const Reserved& reserved) = 0;

  // For all resources of a type. The lock of this grant is only a name: each resource has its own.
  virtual Verdict judge_dll(const std::string& type) = 0;
  virtual std::vector<DllGrant> listed_dlls() = 0;  // also those that cannot run

  // Returns the agent or unit of the file whose lock this is.
  virtual std::optional<Grant> find(const std::string& lock) = 0;

  virtual std::set<std::string> listed_units() = 0;
  virtual std::optional<Watchdog> watchdog() = 0;
};

// `machine` stands in the remedies.
std::unique_ptr<Permissions> open_permissions(const std::filesystem::path& file, const std::string& machine);

}  // namespace clus::runner
