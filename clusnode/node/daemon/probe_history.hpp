#pragma once
// Tracks which hosts are reachable from one local address, based on probe results. Does no I/O. Counts rounds instead
// of time, so that a daemon starved of CPU reports no false failures.
//
//   no result --- an answer ---> Answers --- silence ---> Silent <--> Missing: others answer meanwhile
//       |                                                   |
//       +--- ARP is confirmed ---> Filtered <---------------+
//       |                             `--- ARP fails ---> Silent
//       `--- ARP fails ---> Absent, or Silent if it was ever reached
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"

namespace clus::node {

inline constexpr unsigned kSilentRounds = 8;  // unanswered probe rounds after which a machine can count as silent

// The outcome of one probe round for one target. "ARP" includes IPv6 neighbour discovery.
struct Echo {
  // The state of the target's ARP entry. Confirmed: an ARP reply arrived in this round. Hinted: only TCP has refreshed
  // the entry, which is weaker evidence, because TCP does so on sending, however long ago it last received.
  enum class Arp { Unknown, Unresolved, Cached, Hinted, Confirmed };

  bool has_answered = false;
  Arp arp = Arp::Unknown;
  bool is_blocked = false;  // the local firewall has blocked the probe

  // Whether the TCP probe was refused. A local firewall can refuse it too, so only a Vouched refusal proves that the
  // target is reachable: a refusal for which the kernel has a recently confirmed ARP entry.
  enum class Refusal { None, Bare, Vouched };
  Refusal refusal = Refusal::None;
};

class ProbeHistory {
 public:
  ProbeHistory() = default;
  explicit ProbeHistory(const model::ProbeResults& published);  // resumes from the results of an earlier daemon

  // Sets the probe targets: the site's `machines`, and `neighbours` outside the site. `quiet_gateways` are neighbours
  // that answer no other machine; they may drop all probes, so they count as lost only when ARP fails.
  void aim(const std::set<IpAddress>& machines, const std::set<IpAddress>& neighbours,
           const std::set<IpAddress>& quiet_gateways = {});

  void end_round(const std::function<Echo(const IpAddress&)>& echo_of);

  // Discards the results and resets the round counters, but remembers which targets were ever reached.
  void restart();

  // Returns each target's reachability. Returns no results while nothing is reached and a gateway that may drop probes
  // is still undecided, to avoid reporting a failure while clients may still reach this machine.
  model::ProbeResults results() const;

  bool misses(const IpAddress& target) const;

  // Returns the previously reachable machines that are now silent, if no machine is reachable. Only probing a third
  // host can then show whose link has failed.
  std::vector<IpAddress> machines_in_doubt() const;

 private:
  struct Target {
    bool is_machine = true;
    bool is_quiet_gateway = false;
    bool has_met = false;
    bool used_to_answer = false;  // the target has answered probes, so its silence is significant
    bool is_confirmed = false;    // the target ignores probes but answers ARP, or the local firewall blocks the probes
    unsigned misses = 0, unresolved = 0, hints = 0;
    unsigned lone_misses = 0;  // rounds that the target missed while other hosts answered
    std::optional<model::ProbeResult> result{};
    unsigned bare_refusals = 0;  // refused TCP probes without ARP confirmation, since the last certain answer

    Echo weigh_refusal(const Echo& echo);
    void hear(const Echo& echo);
    void restart();
    bool is_lost() const { return result && !model::is_reached(*result); }
    bool is_in_contact() const;
  };

  void compare(bool machine_answers, bool neighbour_answers, bool is_confirmed_again);

  std::map<IpAddress, Target> targets_;
};

}  // namespace clus::node
