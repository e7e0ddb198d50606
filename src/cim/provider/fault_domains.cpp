#include "cim/provider/fault_domains.hpp"

#include "cim/provider/objects.hpp"
#include "cim/provider/properties.hpp"

namespace clus::cim {
namespace {

constexpr std::uint64_t kNodeDomain = 4000;

std::string registry_text(const RegistryKey& key, const char* name) {
  return decode_text(registry_value(key, name, REG_SZ));
}

}  // namespace

Subjects fault_domains(Connection& connection, const ClassPtr& type) {
  const RegistryKey& root = connection.registry();
  Subjects domains;
  const auto add = [&](const RegistryKey& key, const std::string& id, const std::string& name, std::uint64_t kind) {
    domains.push_back(known_subject(connection, type, name,
                                    {{"Id", id},
                                     {"Name", name},
                                     {"Type", kind},
                                     {"Description", registry_text(key, "Description")},
                                     {"Location", registry_text(key, "Location")}}));
  };
  if (const RegistryKey holder = open_key(root, "FaultDomains")) {
    const auto next = [&](DWORD index, WCHAR* name, DWORD* cch) {
      return ClusterRegEnumKey(holder.get(), index, name, cch, nullptr);
    };
    for (const std::string& id : read_names(next)) {
      const RegistryKey key = open_key(holder, id);
      const std::string kind = registry_value(key, "Type", REG_DWORD);
      if (!kind.empty() && property_list::number_in(kind) < kNodeDomain)
        add(key, id, registry_text(key, "Name"), property_list::number_in(kind));
    }
  }
  for (const auto& [id, name] : connection.list(CLUSTER_ENUM_NODE))
    add(open_key(root, "Nodes\\" + id), id, name, kNodeDomain);
  return by_name(domains);
}

}  // namespace clus::cim
