#pragma once
// The faults that a cluster keeps for all programs. They stand in one record. The row of the cluster counts them, so that
// a cluster without faults is asked for nothing more.
#include <optional>
#include <string>
#include <vector>

#include "faults/conditions.hpp"
#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostFaults = 1'000;  // of one cluster

Record record_of_fault(const faults::Fault& fault);
faults::Fault one_fault_in(const Record& record);

// Faults as the values of a record, in their order, and back.
Record record_of(const std::vector<faults::Fault>& all);
std::vector<faults::Fault> faults_in(const Record& record);

// Returns whether the cluster of this row in clusters/ has a fault.
bool has_faults(const Record& cluster);
void assume_faults(Record& cluster);  // for a copy of that row that is not kept up to date

// Returns the exported functions that have a fault in it. Calls of all others need not read the faults.
std::vector<std::string> faulty_functions(const Record& cluster);

// The faults of one cluster within a transaction over its scope. It reads them once, so one transaction must not change
// them through two of these.
class StoredFaults {
 public:
  StoredFaults(Transaction& tx, std::string cluster_id);

  // Returns those of a create of this name instead, within a transaction over keys::kSeq.
  static StoredFaults of_create(Transaction& tx, const std::string& cluster_name);

  const std::vector<faults::Fault>& all();  // by their numbers
  void replace(std::vector<faults::Fault> all);

  // Returns what the faults do that apply, uses them up, and counts their hits.
  faults::Effect meet(const faults::Applies& applies);
  faults::Effect meet_uncounted(const faults::Applies& applies);

  // The same for a call of a function, which also counts for the faults that wait for a later call.
  faults::Effect meet_call(const faults::FunctionCall& call, bool keeps_history = true);

  // Removes those that apply, and returns them.
  std::vector<faults::Fault> remove(const faults::Applies& applies);

 private:
  std::vector<faults::Fault>& loaded();
  void save();

  Transaction& tx_;
  const std::string cluster_id_;  // empty: they are of a create
  std::string key_;
  std::optional<std::vector<faults::Fault>> all_;
};

// Gives a new cluster the faults that were added under its name, and returns them.
std::vector<faults::Fault> adopt_early_faults(Transaction& tx, const std::string& cluster_id,
                                              const std::string& cluster_name);

// Returns those of `before` that the cluster no longer has, or has with a lower count.
std::vector<faults::Fault> consumed_faults(Transaction& tx, const std::string& cluster_id,
                                           std::vector<faults::Fault> before);

// Stores the faults of a cluster under its name again, for the next creation. `consumed` get their former counts back.
// Needs the scope of the cluster and keys::kSeq.
void give_back_faults(Transaction& tx, const std::string& cluster_id, const std::string& cluster_name,
                      const std::vector<faults::Fault>& consumed = {});

// Returns whether one of the faults locks the resource.
bool is_locked_by(const std::vector<faults::Fault>& all, const std::string& resource_id, const std::string& type);

}  // namespace clus::model
