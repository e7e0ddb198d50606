#include "node/daemon/probe_history.hpp"

#include <gtest/gtest.h>

#include "model/state/nodes/connectivity.hpp"

namespace clus::node {
namespace {

// Machines 1 to 4 at most, and the gateway 9. After each round it notes what the keeper would conclude.
class Probes : public testing::Test {
 protected:
  using Arp = Echo::Arp;
  static constexpr int kGateway = 9;

  static IpAddress ip(int host) { return parse_ip("10.0.0." + std::to_string(host)).value(); }

  void start(int count) {
    for (int machine = 1; machine <= count; ++machine) histories_[machine];
  }

  // Returns a letter for each machine: Whole, Partial, Alone or Cut off.
  std::string play(int rounds, const std::function<Echo(int from, int to)>& wire) {
    std::string letters;
    for (int round = 0; round < rounds; ++round) {
      std::vector<model::ProbingAddress> site;
      for (auto& entry : histories_) {
        const int from = entry.first;
        ProbeHistory& history = entry.second;
        std::set<IpAddress> machines, neighbours;
        for (const auto& other : histories_)
          if (other.first != from) machines.insert(ip(other.first));
        if (!history.machines_in_doubt().empty()) neighbours.insert(ip(kGateway));
        history.aim(machines, neighbours, gateway_is_quiet_ ? neighbours : std::set<IpAddress>());
        if (from != frozen_) history.end_round([&](const IpAddress& to) { return wire(from, to.bytes[3]); });
        site.push_back({std::to_string(from), {"eth0", ip(from), 24, true, history.results()}});
      }
      letters.clear();
      for (const auto& each : site) letters += "WPAC"[static_cast<int>(model::connectivity_of(each.own, site))];
      ever_cut_off_ = ever_cut_off_ || letters.find('C') != std::string::npos;
    }
    return letters;
  }

  static Echo answers_if(bool works) { return works ? Echo{true} : Echo{false, Arp::Unresolved}; }
  static Echo all_well(int, int) { return {true}; }
  static Echo all_dead(int, int) { return answers_if(false); }
  static Echo first_is_deaf(int from, int to) { return answers_if(from != 1 && to != 1); }

  std::map<int, ProbeHistory> histories_;
  int frozen_ = 0;
  bool gateway_is_quiet_ = false;
  bool ever_cut_off_ = false;
};

TEST_F(Probes, two_machines_outvote_a_deaf_one_and_take_it_back) {
  start(3);
  play(1, all_well);
  EXPECT_EQ(play(kSilentRounds - 1, first_is_deaf), "WWW");
  EXPECT_EQ(play(1, first_is_deaf), "CWW");
  EXPECT_EQ(play(1, all_well), "WWW");
}

TEST_F(Probes, a_machine_is_found_deaf_that_was_so_from_the_start) {
  start(3);
  EXPECT_EQ(play(kSilentRounds, first_is_deaf), "CWW");
}

TEST_F(Probes, a_gateway_decides_between_two_machines) {
  start(2);
  play(1, all_well);
  EXPECT_EQ(play(kSilentRounds, first_is_deaf), "CW");
}

TEST_F(Probes, a_machine_keeps_a_gateway_that_drops_probes_until_arp_fails) {
  start(3);
  gateway_is_quiet_ = true;
  play(1, all_well);
  play(50, [](int from, int to) { return to == kGateway ? Echo{false, Arp::Cached} : first_is_deaf(from, to); });
  EXPECT_FALSE(ever_cut_off_);
  EXPECT_EQ(play(1, first_is_deaf), "CWW");
}

TEST_F(Probes, a_gateway_that_answers_others_is_lost_without_waiting_for_arp) {
  start(3);
  play(1, all_well);
  EXPECT_EQ(play(kSilentRounds, [](int from, int to) { return Echo{from != 1 && to != 1, Arp::Cached}; }), "CWW");
}

TEST_F(Probes, a_machine_whose_firewall_stops_its_probes_is_not_cut_off) {
  start(3);
  play(1, all_well);
  EXPECT_EQ(play(50, [](int from, int to) { return Echo{from != 1 && to != 1, Arp::Cached, from == 1}; }), "WWW");
  EXPECT_FALSE(ever_cut_off_);
}

TEST_F(Probes, two_machines_without_a_third_party_are_both_alone) {
  start(2);
  play(1, all_well);
  EXPECT_EQ(play(50, all_dead), "AA");
  EXPECT_FALSE(ever_cut_off_);
}

TEST_F(Probes, two_pairs_are_a_partition) {
  start(4);
  play(1, all_well);
  EXPECT_EQ(play(50, [](int from, int to) { return answers_if((from <= 2) == (to <= 2)); }), "PPPP");
  EXPECT_FALSE(ever_cut_off_);
}

TEST_F(Probes, a_switch_that_fails_and_returns_port_by_port_within_a_second_cuts_off_nobody) {
  start(3);
  play(1, all_well);
  play(2, first_is_deaf);
  EXPECT_EQ(play(50, all_dead), "AAA");
  play(2, first_is_deaf);
  EXPECT_EQ(play(1, all_well), "WWW");
  EXPECT_FALSE(ever_cut_off_);
}

TEST_F(Probes, a_machine_that_dies_changes_no_state) {
  start(2);
  play(1, all_well);
  frozen_ = 1;
  EXPECT_EQ(play(50, all_dead), "WW");
}

TEST_F(Probes, separate_bridges_with_one_subnet_are_well) {
  start(3);
  EXPECT_EQ(play(50, [](int from, int to) { return answers_if(from == 2 && to == kGateway); }), "WWW");
}

TEST_F(Probes, a_new_firewall_cuts_off_nobody_and_a_fault_behind_it_is_found) {
  start(3);
  play(1, all_well);
  const auto confirmed_if = [](bool is) { return Echo{false, is ? Arp::Confirmed : Arp::Cached}; };
  play(20, [&](int, int) { return confirmed_if(false); });
  play(50, [&](int from, int to) { return confirmed_if(from != 1 && to != 1); });
  EXPECT_EQ(play(1, [&](int, int) { return confirmed_if(true); }), "WWW");
  play(kSilentRounds, [&](int, int) { return confirmed_if(true); });
  EXPECT_FALSE(ever_cut_off_);
  EXPECT_EQ(play(10, [&](int from, int to) { return from == 1 || to == 1 ? all_dead(from, to) : confirmed_if(true); }),
            "CWW");
}

TEST_F(Probes, connections_that_close_hide_no_fault_but_steady_traffic_shows_a_firewall) {
  start(3);
  play(1, all_well);
  play(4, [](int, int) { return Echo{false, Arp::Cached}; });
  play(2, [](int, int) { return Echo{false, Arp::Hinted}; });
  EXPECT_EQ(play(4, [](int, int) { return Echo{false, Arp::Cached}; }), "AAA");
  EXPECT_EQ(play(4, [](int, int) { return Echo{false, Arp::Hinted}; }), "WWW");
}

TEST_F(Probes, a_restarted_daemon_goes_on_with_what_it_has_published) {
  start(2);
  play(1, all_well);
  play(kSilentRounds, first_is_deaf);
  const auto row = model::decode(model::encode_interfaces("n1", {{"eth0", ip(1), 24, true, histories_[1].results()}}));
  histories_[1] = ProbeHistory(model::decode_interfaces(row.value()).value().at(0).probes.value());
  EXPECT_EQ(play(kSilentRounds, first_is_deaf), "CW");
}

TEST_F(Probes, refusals_by_its_own_firewall_do_not_hide_a_deaf_machine) {
  start(3);
  play(10, all_well);
  const auto wire = [](int from, int to) {
    return from == 1 ? Echo{.arp = Arp::Unresolved, .refusal = Echo::Refusal::Bare} : first_is_deaf(from, to);
  };
  EXPECT_EQ(play(30, wire), "CWW");
}

TEST_F(Probes, refusals_are_answers_only_while_arp_supports_them) {
  start(2);
  play(30, [](int, int) { return Echo{.arp = Arp::Cached, .refusal = Echo::Refusal::Vouched}; });
  EXPECT_EQ(histories_[1].results().at(ip(2)), model::ProbeResult::Answers);
  EXPECT_EQ(play(30, [](int, int) { return Echo{.arp = Arp::Cached, .refusal = Echo::Refusal::Bare}; }), "WW");
  EXPECT_EQ(histories_[1].results().at(ip(2)), model::ProbeResult::Filtered);
  EXPECT_FALSE(ever_cut_off_);
}

}  // namespace
}  // namespace clus::node
