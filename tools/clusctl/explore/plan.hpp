#pragma once
// Chooses the disturbances for the calls of an undisturbed run.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "config/exploration.hpp"
#include "json.hpp"

namespace clusctl::explore {

// Calls are of one class if they agree in their place, their function, their control code, their error and the function
// before them. Of each class the first few calls and the last one are disturbed.
//
// A script cannot tell which call of a cmdlet has failed. So a cmdlet gets each disturbance once for each function by
// which it changes the cluster, or else once in all. In a loop, its last change is made to fail, too: an error that
// the script ignores in an earlier pass may just make the next pass fail.
class Plan {
 public:
  // Takes the calls of the journal in their order.
  void learn(const Json& call);

  // Returns texts for --only. Changes by cmdlets come first, and then the first call of every class, for a short budget.
  std::vector<std::string> disturbances() const;

 private:
  struct Cmdlet {
    std::vector<std::string> at_changes, at_reads;
    std::set<std::string> known;
    std::map<std::string, std::string> at_last_changes;  // by the entry of `known`
  };

  bool follows_size_request(const Json& call);
  void choose_for_cmdlet(const Json& call, const clus::config::Disturbance& disturbance);

  std::map<std::string, std::size_t> counts_;          // of calls, by function and object
  std::map<std::string, std::size_t> repeats_;         // of calls, by class and object
  std::map<std::string, std::string> last_functions_;  // by thread
  std::map<std::string, std::size_t> asked_sizes_;     // by thread, function and handle
  std::set<std::string> listed_names_;
  std::map<std::string, std::size_t> rows_;  // in `chosen_`, by class and name of the disturbance
  std::vector<std::vector<std::string>> chosen_;
  std::map<std::string, Cmdlet> cmdlets_;  // by place
};

}  // namespace clusctl::explore
