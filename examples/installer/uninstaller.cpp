// Removes what installer.cpp has created, or any part of that. The uninstaller, too, can be killed and run again.
#include "shop.hpp"

namespace {

// DestroyCluster refuses a cluster that has roles.
void remove_role(HCLUSTER cluster) {
  const auto role = find_role(cluster);
  if (!role) return;
  wait_until_settled(role.get());  // a killed run may have left the role pending
  check(api::OfflineClusterGroup(role.get()), "stop the role", ERROR_IO_PENDING);
  wait_until_settled(role.get());
  check(api::DestroyClusterGroup(role.get()), "delete the role");
}

void uninstall() {
  if (const auto cluster = find_cluster()) {
    remove_role(cluster.get());
    check(api::DestroyCluster(cluster.get(), show_progress, nullptr, TRUE), "destroy the cluster");
  }
  std::puts("Shop is removed.");
}

}  // namespace

int main() { return run(uninstall); }
