#pragma once
// Supervises the DLL resources of one cluster: passes each resource's owner node and operations to its ResourceProxy,
// and stores the results.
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
  // Passes a program's control code to the DLL, and stores the reply under `key`. Ignores a duplicate request.
  void take_call(const std::string& key, const model::DllCall& call);
  void order(const std::string& resource_id, failover::Task task, const ResourceProxy::Told& done,
             const ResourceProxy::Told& fails);

  // Extends the deadlines of operations that a resource host is still running, and drops the proxies of deleted
  // resources once they are closed.
  void tidy();

  bool is_idle() const;
  bool is_over() const { return setting_.types.empty() && proxies_.empty() && calls_.empty(); }
  std::vector<std::shared_ptr<Process>> processes() { return hosts_.all(); }

 private:
  struct Entry {
    std::shared_ptr<ResourceProxy> proxy;
    std::uint32_t taken = 0;          // sequence number of the last operation passed to the proxy, to pass each once
    std::uint32_t reported_lost = 0;  // sequence number of the operation after which the resource was reported lost
    Millis prolonged_from = 0;        // the last operation deadline for which an extension was requested
  };

  bool hosts_node(failover::NodeNumber node) const;
  ResourceProxy::Place place_of(const model::DllResource& dll_resource) const;

  void follow_setting(model::Setting setting);
  bool start_types();  // sends CLUSCTL_RESOURCE_TYPE_STARTING_PHASE1 and 2 to new types; true if it sent any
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
  // The nodes and resource types for which the STARTING_PHASE controls have been sent.
  std::set<std::pair<failover::NodeNumber, std::string>> started_;
  std::multiset<failover::NodeNumber> starting_;  // the node of each unanswered STARTING_PHASE control code
  std::set<std::string> calls_;                   // store keys of control calls whose replies are not stored yet
};

}  // namespace clus::supervisor
