#pragma once
// Values of common properties that nobody sets: what is decided while the cluster runs, and told as it is at that moment.
#include <memory>
#include <optional>

#include "model/properties/properties.hpp"

namespace clus::model {

class Hosting;

// The present values of one cluster, as long as the transaction writes nothing. Its objects share what they all need.
class PresentValues {
 public:
  PresentValues(Transaction& tx, Context context, const std::string& cluster_id);
  ~PresentValues();

  // Of an object whose key holds `key`. Nothing: the property is as its key says.
  std::optional<Value> find(const Target& target, const Record& key, const Property& property);

 private:
  Transaction& tx_;
  const Context context_;
  const std::string& cluster_id_;
  std::unique_ptr<Hosting> hosting_;  // from its first use on
};

// The same for a single value.
std::optional<Value> present_value(Transaction& tx, Context context, const std::string& cluster_id, const Target& target,
                                   const Record& key, const Property& property);

// Values of the key of a network.
inline constexpr char kMetric[] = "Metric", kAutoMetric[] = "AutoMetric";
std::uint32_t metric_of(const Record& network);      // as set, or else as the cluster chooses it by the role

}  // namespace clus::model
