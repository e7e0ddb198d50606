#pragma once
// Supervises the DLL resources of one cluster: gives each proxy its node and its orders, and stores the results.
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "supervisor/resource_proxy.hpp"

namespace clus::supervisor {

class ClusterSupervisor : public std::enable_shared_from_this<ClusterSupervisor> {
 public:
  ClusterSupervisor(Dispatcher& dispatcher, std::string cluster_id);

  void follow(const model::DllResources& changed);
  void take_call(const std::string& key, const model::DllCall& call);  // ignores a call that is already in progress
  void order(const std::string& resource_id, failover::Task task, const ResourceProxy::Told& done,
             const ResourceProxy::Told& fails);

  // Keeps the orders alive on which hosts work, and forgets what is closed and gone.
  void tidy();

  bool is_idle() const;
  bool is_over() const { return setting_.types.empty() && proxies_.empty() && calls_.empty(); }
  std::vector<std::shared_ptr<Process>> processes() { return hosts_.all(); }

 private:
  struct Entry {
    std::shared_ptr<ResourceProxy> proxy;
    std::uint32_t taken = 0;    // the number of the last order that the proxy was given
    std::uint32_t mourned = 0;  // of the last start of which it was reported that nothing runs
    Millis prolonged_from = 0;  // the last deadline that was moved
  };

  bool hosts_node(failover::NodeNumber node) const;
  ResourceProxy::Place place_of(const model::DllResource& dll_resource) const;

  void follow_setting(model::Setting setting);
  bool start_types();  // returns whether any type was started
  void start_type(failover::NodeNumber node, const std::string& type);
  void ask_type(failover::NodeNumber node, const std::string& type, const host::Control& control,
                const ResourceProxy::Replied& replied);

  void follow_dll_resource(const std::string& id, const std::optional<model::DllResource>& dll_resource);
  void carry_out(const std::string& id, Entry& entry);
  ResourceProxy::Told reporter(const std::string& id, std::uint32_t order);
  void tend_all();

  Dispatcher& dispatcher_;
  const std::string cluster_id_;
  model::Setting setting_;
  Hosts hosts_;
  std::map<std::string, Entry> proxies_;
  std::set<std::pair<failover::NodeNumber, std::string>> started_;  // types that have heard of the start of a node
  std::multiset<failover::NodeNumber> starting_;                    // once for each such notice that is not answered
  std::set<std::string> calls_;                                     // keys of calls whose replies are not stored yet
};

}  // namespace clus::supervisor
