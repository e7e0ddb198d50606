#pragma once
// The tree of a cluster's fault domains. Sites, racks and chassis are keys below FaultDomains in the cluster registry. A
// node names those above it in its property FaultDomain, from the top, which is what affinity rules go by.
#include <map>

#include "tasks/task.hpp"

namespace clus::tasks {

struct FaultDomain {
  enum Type : std::uint32_t { kSite = 1000, kRack = 2000, kChassis = 3000, kNode = 4000 };

  std::string id{}, name{};
  std::uint32_t type = 0;
  std::string description{}, location{};
  const FaultDomain* parent = nullptr;  // of a higher type, so the tree has no circles
};

std::string fault_domain_type_name(std::uint32_t type);
// Ignores case. Returns 0 for an unknown one.
std::uint32_t fault_domain_type_named(std::string_view name);

// What is missing stays as it is. An empty parent is the top.
struct FaultDomainChanges {
  std::optional<std::string> name{}, parent{}, description{}, location{};
};

// A copy of the tree.
class FaultDomains {
 public:
  explicit FaultDomains(const Handle& cluster);
  FaultDomains(const FaultDomains&) = delete;

  // Stores what `edit` does in one step. If somebody else was faster, it runs again on the new tree.
  static void change(const Handle& cluster, const std::function<void(FaultDomains&)>& edit);

  // By their folded names.
  const std::map<std::string, FaultDomain>& all() const { return all_; }
  const FaultDomain* find(const std::string& name) const;

  // Without an ID it gets a new one.
  void add(const std::string& name, std::uint32_t type, const FaultDomainChanges& values = {},
           const std::string& id = {});
  void set(const std::string& name, const FaultDomainChanges& changes);
  void remove(const std::string& name);
  // Leaves only the nodes, at the top.
  void clear();

 private:
  FaultDomain& get(const std::string& name, DWORD if_missing = 0);
  void check_new_name(const std::string& name) const;
  void read_domains(const client::RegistryKey& holder);

  HCLUSTER cluster_;
  std::string revision_;  // the bytes of that value; empty: there is none
  std::map<std::string, FaultDomain> all_;
};

// A cluster in a domain has a site for each client subnet. The first function places all nodes that are at the top. The
// second places a new node, as long as the cluster uses such sites.
void create_subnet_sites(const Handle& cluster);
void extend_subnet_sites(const Handle& cluster, const std::string& node);

}  // namespace clus::tasks
