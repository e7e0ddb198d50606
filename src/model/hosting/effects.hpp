#pragma once
// What follows when a value of the registry has changed: votes are counted anew, and groups that may go by it are looked
// at. Whoever sets a property, by control code, registry function or batch, notes it here, so that it works the same.
#include <set>
#include <string>
#include <string_view>

#include "model/transaction.hpp"

namespace clus::model {

class Effects {
 public:
  // A value was set or removed; `path` is that of its key.
  void note(std::string_view path, std::string_view value);
  bool any() const { return votes_ || roles_ || concerns_groups(); }

  // Refuses a circle through a global set, and what would be untrue of the votes of a real cluster. The transaction has to fail then.
  Status check(Transaction& tx, const std::string& cluster_id) const;

  // To be called after the last change of the transaction. What becomes due by it is for settle_groups().
  void take(Transaction& tx, Context context, const std::string& cluster_id) const;

 private:
  bool concerns_groups() const {
    return others_ || !groups_.empty() || !resources_.empty() || !sets_.empty() || !rules_.empty();
  }

  bool votes_ = false, quorum_choice_ = false;
  bool roles_ = false;                             // of networks
  bool others_ = false;                            // groups that wait for each other, or run apart
  std::set<std::string, std::less<>> groups_;      // ids, here and below
  std::set<std::string, std::less<>> weights_;     // nodes whose NodeWeight it is
  std::set<std::string, std::less<>> sets_;        // that are ready at another time
  std::set<std::string, std::less<>> globals_;     // sets whose IsGlobal was written
  std::set<std::string, std::less<>> rules_;       // that ask something else of the same groups
  std::set<std::string, std::less<>> resources_;   // of which the groups are looked at
  std::set<std::string, std::less<>> weighty_;     // those of them that matter to their groups even while they rest
  std::set<std::string, std::less<>> addressed_;   // those of them whose address may be another one
  std::set<std::string, std::less<>> maintained_;  // those of them that are disks with another maintenance mode
};

}  // namespace clus::model
