#pragma once
// The keeper is the elected daemon that marks nodes up or down from their heartbeat keys and leases, and applies the
// clusters' due timers. A Keeper object lasts one term. It acts on stored state, never on events, so it needs no
// handover from its predecessor.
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

// The election key. Its value identifies the current term: the elected machine's name, a space, and a GUID.
inline constexpr char kKeeperKey[] = "site/keeper";
Result<std::string> read_term(store::Store& store);  // returns the election key's value; empty if nobody is elected
inline std::string machine_of(const std::string& term) { return term.substr(0, term.find(' ')); }

// How long the elected daemon delays a simulated cluster's due timer, so that a waiting client can apply it with its
// own injected faults. The delay is invisible, because readers apply timers as of their due time. Real clusters get no
// delay, because their clients would notice it.
inline constexpr Millis kLeftToPrograms_ms = 1'000;

class Keeper {
 public:
  struct Inputs {
    store::Store& store;
    Random& random;
    const Clock& clock;  // cluster-wide time, not the machine's own
    std::function<Millis()> steady_ms;
    std::function<config::Config()> configuration;  // returns the settings for simulated resources
  };

  // Starts one term as the elected daemon. Its writes succeed only while the election key still holds `term`.
  Keeper(Inputs inputs, const std::string& term)
      : inputs_(std::move(inputs)), store_(inputs_.store, kKeeperKey, term) {}

  // Updates all clusters whose nodes are machines; call it several times a second. An error that concerns only one
  // cluster is logged and does not block the others. Returns Aborted if a write finds that this term is over.
  Status round();

  // Returns how long the caller may wait before the next round() if the store does not change.
  Millis rest_ms() const { return std::max<Millis>(compare_again_ms_ - inputs_.steady_ms(), 0); }

 private:
  bool has_news();
  void compare_within(Millis time_ms);
  Status keep_all();
  Status keep(const std::string& cluster_id);

  const Inputs inputs_;
  FencedStore store_;
  Absences absences_;
  std::uint64_t compared_count_ = 0;      // the store's change_count() at the last has_news()
  std::unique_ptr<store::Watch> news_;    // watches for store changes since the last comparison
  Millis compare_again_ms_ = 0;           // deadline for comparing nodes with machines, even without a change
  std::map<std::string, Error> failing_;  // last logged error, by cluster id
};

}  // namespace clus::keeper
