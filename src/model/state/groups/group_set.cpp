#include "model/state/groups/group_set.hpp"

#include "model/catalog/common_properties.hpp"

namespace clus::model {

GroupSet group_set(const Record& key) {
  GroupSet set;
  set.id = key.name;
  set.name = key.text("Name");
  set.groups = key.list("Contains");
  const auto number = [&](const char* property) { return number_of(key, ObjectKind::GroupSet, property); };
  set.setting = static_cast<failover::StartupSetting>(number("StartupSetting"));
  set.count = number("StartupCount");
  set.delay_s = number("StartupDelay");
  set.is_global = number("IsGlobal") != 0;
  if (key.number("IsAvailabilitySet") != 0)
    set.availability = AvailabilityDomains{key.number("FaultDomains"), key.number("UpdateDomains")};
  for (const std::string& text : key.list("CrossClusterProviders")) {
    const auto cut = text.find('\\');
    if (cut != std::string::npos) set.elsewhere.push_back({text.substr(0, cut), text.substr(cut + 1)});
  }
  return set;
}

}  // namespace clus::model
