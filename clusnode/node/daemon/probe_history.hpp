#pragma once
// What the probes from one address of this machine have shown. Pure. It counts rounds instead of time, so a daemon
// that does not get the processor loses nobody.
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

inline constexpr unsigned kSilentRounds = 8;  // after which a machine is lost

// What a round has brought from one target. ARP stands for the neighbour discovery of IPv6, too.
struct Echo {
  // Confirmed: by an answer within this round. Hinted: by a TCP connection, which does so when it next sends, however
  // long after it has last received.
  enum class Arp { Unknown, Unresolved, Cached, Hinted, Confirmed };

  bool has_answered = false;
  Arp arp = Arp::Unknown;
  bool is_blocked = false;  // the probe has not left this machine

  // A refused connection is an answer only with the support of ARP, because a local firewall can refuse it, too.
  // Vouched: the kernel has confirmed the target as recently as it does while packets really leave for it.
  enum class Refusal { None, Bare, Vouched };
  Refusal refusal = Refusal::None;
};

class ProbeHistory {
 public:
  ProbeHistory() = default;
  explicit ProbeHistory(const model::ProbeResults& published);  // by an earlier daemon

  // Sets the targets. Neighbours are other hosts, such as a gateway. `quiet_gateways` are those among them that
  // answer no other machine. They may drop all probes, so they are lost only when ARP fails.
  void aim(const std::set<IpAddress>& machines, const std::set<IpAddress>& neighbours,
           const std::set<IpAddress>& quiet_gateways = {});

  void end_round(const std::function<Echo(const IpAddress&)>& echo_of);

  // Drops the results and starts counting anew. It keeps who has been reached before.
  void restart();

  // There are none while only a quiet gateway may still be in reach, since the clients may be, too.
  model::ProbeResults results() const;

  bool misses(const IpAddress& target) const;

  // Returns the machines that were reached once, if none is now. Only a neighbour can then tell which side is deaf.
  std::vector<IpAddress> machines_in_doubt() const;

 private:
  struct Target {
    bool is_machine = true;
    bool is_quiet_gateway = false;
    bool has_met = false;
    bool used_to_answer = false;  // so its silence means something
    bool is_confirmed = false;    // by ARP, since it has been silent
    unsigned misses = 0, unresolved = 0, hints = 0;
    unsigned lone_misses = 0;  // while others answered
    std::optional<model::ProbeResult> result{};
    unsigned bare_refusals = 0;  // since the last proven answer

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
