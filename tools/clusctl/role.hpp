#pragma once
// The resources that `group create` puts into a new group: addresses, a name, and a service that depends on them.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "command.hpp"

namespace clusctl {

// Returns the options with those of a role behind them.
std::vector<Option> with_role_options(std::vector<Option> options);

struct PlannedResource {
  std::string name{}, type{};
  std::vector<std::string> properties{};  // private ones, as NAME=VALUE
  std::vector<std::string> policy{};      // common ones
};

// Each layer depends on any resource of the one before.
struct RolePlan {
  std::vector<std::vector<PlannedResource>> layers{};
  std::optional<std::uint32_t> group_type{};
  std::string group{};
  std::vector<std::string> policy{};  // common properties of the group
};

// Throws what is wrong with the options. It changes nothing.
RolePlan plan_role(const Call& call, HCLUSTER cluster);

void create_planned(HCLUSTER cluster, HGROUP group, const RolePlan& plan);

}  // namespace clusctl
