#pragma once
// One term of a keeper. It compares alive keys and shifts with the nodes of every cluster of machines, and applies what has
// become due there. It goes by the state alone, never by events, so a new keeper needs nothing of the last one.
#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "config/config.hpp"
#include "keeper/absences.hpp"
#include "keeper/fenced_store.hpp"
#include "model/cluster/view.hpp"

namespace clus::keeper {

// Its value names the term: the keeper's machine, a space, and an id.
inline constexpr char kKeeperKey[] = "site/keeper";
Result<std::string> read_term(store::Store& store);  // empty: there is no keeper
inline std::string machine_of(const std::string& term) { return term.substr(0, term.find(' ')); }

// So long the keeper leaves what is due to a program that waits for it, with its own scenario. Nobody sees that delay: whoever looks
// applies what is due, as of its time. In a real cluster clients would see it, so there is none.
inline constexpr Millis kLeftToPrograms_ms = 1'000;

class Keeper {
 public:
  struct Inputs {
    store::Store& store;
    Random& random;
    const Clock& clock;  // of the site
    std::function<Millis()> steady_ms;
    std::function<config::Config()> configuration;  // how resources behave
  };

  // Changes nothing unless kKeeperKey has this term.
  Keeper(Inputs inputs, const std::string& term)
      : inputs_(std::move(inputs)), store_(inputs_.store, kKeeperKey, term) {}

  // To be called several times a second. A cluster that fails is logged, and does not hold up the others. Aborted: the term is over.
  Status round();

  // Returns when a round is needed at the latest, also without a change.
  Millis rest_ms() const { return std::max<Millis>(compare_again_ms_ - inputs_.steady_ms(), 0); }

 private:
  bool has_news();
  void compare_within(Millis time_ms);
  Status keep_all();
  Status keep(const std::string& cluster_id);

  const Inputs inputs_;
  FencedStore store_;
  Absences absences_;
  std::uint64_t compared_count_ = 0;      // of the store's changes
  std::unique_ptr<store::Watch> news_;    // from the last comparison on
  Millis compare_again_ms_ = 0;           // also without a change
  std::map<std::string, Error> failing_;  // clusters, as the log has told
};

}  // namespace clus::keeper
