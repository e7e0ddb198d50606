#pragma once
// What a supervisor does for one cluster. It gives seats their places and orders, and stores what comes of them.
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "supervisor/seat.hpp"

namespace clus::supervisor {

class Ward : public std::enable_shared_from_this<Ward> {
 public:
  Ward(Desk& desk, std::string cluster_id);

  void follow(const model::Charges& changed);
  void take_call(const std::string& key, const model::DllCall& call);  // a call that it has is passed over
  void order(const std::string& resource_id, failover::Task task, const Seat::Told& done, const Seat::Told& fails);

  // Keeps the orders alive on which hosts work, and forgets what is closed and gone.
  void tidy();

  bool is_idle() const;
  bool is_over() const { return setting_.types.empty() && seats_.empty() && calls_.empty(); }
  std::vector<std::shared_ptr<Process>> processes() { return hosts_.all(); }

 private:
  struct Entry {
    std::shared_ptr<Seat> seat;
    std::uint32_t taken = 0;    // the number of the last order that it was given
    std::uint32_t mourned = 0;  // of the last start of which it was reported that nothing runs
    Millis prolonged_from = 0;  // the last deadline that was moved
  };

  bool hosts_node(failover::NodeNumber node) const;
  Seat::Place place_of(const model::Charge& charge) const;

  void follow_setting(model::Setting setting);
  bool start_types();  // returns whether there was any
  void start_type(failover::NodeNumber node, const std::string& type);
  void ask_type(failover::NodeNumber node, const std::string& type, const host::Control& control,
                const Seat::Replied& replied);

  void follow_charge(const std::string& id, const std::optional<model::Charge>& charge);
  void carry_out(const std::string& id, Entry& entry);
  Seat::Told reporter(const std::string& id, std::uint32_t order);
  void tend_all();

  Desk& desk_;
  const std::string cluster_id_;
  model::Setting setting_;
  Hosts hosts_;
  std::map<std::string, Entry> seats_;
  std::set<std::pair<failover::NodeNumber, std::string>> started_;  // types that have heard of the start of a node
  std::multiset<failover::NodeNumber> starting_;                    // once for each such notice that is not answered
  std::set<std::string> calls_;                                     // their keys, until the replies are stored
};

}  // namespace clus::supervisor
