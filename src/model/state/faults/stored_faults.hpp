#pragma once
// Stores a cluster's injected faults, which apply to all programs, in a single record. The cluster's own row holds
// their count, so a cluster without faults needs no extra read.
#include <optional>
#include <string>
#include <vector>

#include "faults/conditions.hpp"
#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostFaults = 1'000;  // limit on the injected faults of one cluster

Record record_of_fault(const faults::Fault& fault);
faults::Fault one_fault_in(const Record& record);

// Convert a list of faults to a record with one value per fault, and back. Both preserve the order.
Record record_of(const std::vector<faults::Fault>& all);
std::vector<faults::Fault> faults_in(const Record& record);

// Returns whether a cluster has any injected faults, given the cluster's stored record.
bool has_faults(const Record& cluster);
// Marks a cached copy of a cluster's record as having injected faults, so that readers always check for faults added
// since.
void assume_faults(Record& cluster);

// Returns the API functions that have injected faults, given the cluster's row. Calls of unrelated functions can skip
// reading the faults.
std::vector<std::string> faulty_functions(const Record& cluster);

// Reads and updates one cluster's injected faults within a transaction that guards the cluster. Each instance caches
// the faults, so a transaction must not modify them through two instances.
class StoredFaults {
 public:
  StoredFaults(Transaction& tx, std::string cluster_id);

  // Opens the injected faults that are stored by cluster name, because they were added before the cluster's creation or
  // target it. The transaction must guard the global sequence key, keys::kSeq, or rely_on() the faults' key.
  static StoredFaults of_create(Transaction& tx, const std::string& cluster_name);

  const std::vector<faults::Fault>& all();  // returns the faults, sorted by number
  void replace(std::vector<faults::Fault> all);

  // Triggers the faults that `applies` selects, and returns their combined effect. Records the hits, and decrements
  // each fault's remaining count.
  faults::Effect meet(const faults::Applies& applies);
  faults::Effect meet_uncounted(const faults::Applies& applies);

  // Triggers the faults that match a call of an API function, and returns their effect. Also advances the countdown of
  // faults that wait for the nth call. Updates the fault statistics only if `keeps_history`.
  faults::Effect meet_call(const faults::FunctionCall& call, bool keeps_history = true);

  // Removes the faults that `applies` selects, and returns them.
  std::vector<faults::Fault> remove(const faults::Applies& applies);

 private:
  std::vector<faults::Fault>& loaded();
  void save();

  Transaction& tx_;
  const std::string cluster_id_;  // empty if the faults are stored under a cluster name instead
  std::string key_;
  std::optional<std::vector<faults::Fault>> all_;
};

// Moves the faults that were added before the cluster existed into the new cluster, and returns them. Faults that
// target CreateCluster itself stay under the cluster's name.
std::vector<faults::Fault> adopt_early_faults(Transaction& tx, const std::string& cluster_id,
                                              const std::string& cluster_name);

// Returns the faults in the earlier list `before` that have since been used up or changed, as by a lower remaining
// count.
std::vector<faults::Fault> consumed_faults(Transaction& tx, const std::string& cluster_id,
                                           std::vector<faults::Fault> before);

// Keeps a cluster's injected faults for the next attempt after CreateCluster has failed, by storing them under the
// cluster's name again. Faults in `consumed` regain their counts. The transaction must guard the cluster and
// keys::kSeq.
void give_back_faults(Transaction& tx, const std::string& cluster_id, const std::string& cluster_name,
                      const std::vector<faults::Fault>& consumed = {});

// Returns whether an injected fault in `all` puts this resource, or all resources of its type, into locked mode.
bool is_locked_by(const std::vector<faults::Fault>& all, const std::string& resource_id, const std::string& type);

}  // namespace clus::model
