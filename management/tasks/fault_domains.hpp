#pragma once
// The tree of a cluster's fault domains. Sites, racks and chassis are subkeys of FaultDomains in the cluster registry.
// A node lists its ancestors, outermost first, in its FaultDomain property, which affinity rules use.
#include <map>

#include "tasks/task.hpp"

namespace clus::tasks {

struct FaultDomain {
  enum Type : std::uint32_t { kSite = 1000, kRack = 2000, kChassis = 3000, kNode = 4000 };

  std::string id{}, name{};
  std::uint32_t type = 0;
  std::string description{}, location{};
  const FaultDomain* parent = nullptr;  // null at the top level; a parent has a smaller `type`, which rules out cycles
};

std::string fault_domain_type_name(std::uint32_t type);
// Returns the FaultDomain::Type with this name, ignoring case, or 0 if the name is unknown.
std::uint32_t fault_domain_type_named(std::string_view name);

// Changes to a fault domain. Unset members change nothing. An empty `parent` moves the domain to the top level.
struct FaultDomainChanges {
  std::optional<std::string> name{}, parent{}, description{}, location{};
};

// An in-memory copy of a cluster's fault domain tree.
class FaultDomains {
 public:
  explicit FaultDomains(const Handle& cluster);
  FaultDomains(const FaultDomains&) = delete;

  // Reads the fault domains, calls `edit` on them, and stores the result atomically. Retries after a concurrent change.
  static void change(const Handle& cluster, const std::function<void(FaultDomains&)>& edit);

  // Returns all fault domains, including nodes, keyed by case-folded name.
  const std::map<std::string, FaultDomain>& all() const { return all_; }
  const FaultDomain* find(const std::string& name) const;

  // Adds a site, rack or chassis. Generates an ID if `id` is empty.
  void add(const std::string& name, std::uint32_t type, const FaultDomainChanges& values = {},
           const std::string& id = {});
  void set(const std::string& name, const FaultDomainChanges& changes);
  void remove(const std::string& name);
  // Removes all sites, racks and chassis, which leaves the nodes without parents.
  void clear();

 private:
  FaultDomain& get(const std::string& name, DWORD if_missing = 0);
  void check_new_name(const std::string& name) const;
  void read_domains(const client::RegistryKey& holder);

  HCLUSTER cluster_;
  std::string revision_;  // the registry value FaultDomains\Revision, which detects concurrent changes; may be empty
  std::map<std::string, FaultDomain> all_;
};

// Puts each node that has no parent into a site named after its IPv4 client subnet, as Windows does for a cluster in an
// Active Directory domain. Does nothing in a workgroup.
void create_subnet_sites(const Handle& cluster);
// Puts a new node into the site of its subnet, but only if the cluster already uses per-subnet sites.
void extend_subnet_sites(const Handle& cluster, const std::string& node);

}  // namespace clus::tasks
