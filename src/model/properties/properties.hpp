#pragma once
// The properties of objects as control codes and described lists tell and set them. They stand as values of the objects' keys
// in the registry, private ones in the key Parameters below; what nobody has set is what the tables say, and what is decided
// while the cluster runs is told as it is.
#include <string>
#include <vector>

#include "model/properties/property_list.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

class PresentValues;

struct Target {
  ObjectKind kind = ObjectKind::Cluster;
  std::string id;               // of a node its number, of a resource type its name; of the cluster none
};

// Path of its key, and what is told when there is none.
std::string path_of(const Target& target);
Error missing(ObjectKind kind);

// Which of them. What stands among the private ones of an object and is not known is there to be written.
struct Selection {
  bool common = true;
  bool read_only = false;
};
Result<std::vector<ListedProperty>> read_properties(Context context, const std::string& cluster_id, const Target& target,
                                                    const Selection& selection);

// The common ones of these names that there are, within a transaction, whoever may set them.
std::vector<ListedProperty> read_common(Transaction& tx, Context context, const std::string& cluster_id, const Target& target,
                                        const std::vector<std::string>& names);

// Returns the common properties that a control code lists together, in their order.
std::vector<const Property*> properties_in_list(ObjectKind kind, bool read_only);

// Returns the values of common properties of an object whose key has been read.
std::vector<ListedProperty> read_common(PresentValues& present, const Target& target, const Record& key,
                                        const std::vector<const Property*>& properties);

// Returns its writable private properties, but for those that have their default.
std::vector<ListedProperty> read_private_without_defaults(Transaction& tx, const std::string& cluster_id, const Target& target,
                                                          const Record& key);

// Those that are known of the object, whatever stands in its keys.
Result<std::vector<Property>> known_properties(Context context, const std::string& cluster_id, const Target& target, bool common);

// All of it or nothing. InvalidData: a property has not one value, or one of another format or out of its range; InvalidParameter: a
// common one that is not known or not to be set. ResourcePropertiesStored: stored, and to take effect when the resource comes
// online the next time. `only_check`: whatever would refuse the list refuses it, and nothing is written.
Status set_properties(Context context, const std::string& cluster_id, const Target& target, bool common,
                      const std::vector<ListedProperty>& properties, bool only_check);

}  // namespace clus::model
