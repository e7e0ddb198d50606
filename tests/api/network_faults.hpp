#pragma once
// Takes interfaces and networks of a cluster down. Each function that adds a fault returns its number.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "engine/stored_faults.hpp"

namespace clus::test {

inline std::uint32_t take_down(const std::string& cluster, const faults::Fault& fault) {
  const auto number = engine::add_fault(config::system_environment(), cluster, fault);
  EXPECT_EQ(to_win32(number.error()), 0U) << fault.name;
  return number ? *number : 0;
}

inline std::uint32_t fail_interface(const std::string& cluster, const std::string& name) {
  return take_down(cluster, {.kind = faults::Kind::Interface, .name = name});
}

inline std::uint32_t cut_network(const std::string& cluster, const std::string& name,
                                 const std::vector<std::string>& nodes = {}) {
  return take_down(cluster, {.kind = faults::Kind::Network, .name = name, .nodes = nodes});
}

// Clears these faults, or all. Returns whether they were there.
inline bool repair(const std::string& cluster, const std::vector<std::uint32_t>& numbers = {}) {
  return static_cast<bool>(engine::clear_faults(config::system_environment(), cluster, numbers));
}

}  // namespace clus::test
