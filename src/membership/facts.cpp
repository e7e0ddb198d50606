#include "membership/facts.hpp"

#include <cstddef>

namespace clus::membership {
namespace {

constexpr Millis kLossesCountFor_ms = 3'600'000;

struct AbsenceText {
  const char *name, *words;
};
constexpr AbsenceText kAbsenceTexts[] = {{"", ""},
                                         {"Cleared", "Its cluster configuration was cleared."},
                                         {"Quarantined", "It is quarantined."},
                                         {"Isolated", "It is isolated, and its virtual machines are unmonitored."},
                                         {"Off", "Its computer is off."},
                                         {"Lost", ""},
                                         {"Stopped", "Its cluster service is stopped."},
                                         {"SplitOff", "It is split off."},
                                         {"Disconnected", "No network connects it to the cluster."},
                                         {"Joining", "It is trying to join."}};

}  // namespace

Absence absence_of(const NodeFacts& node, Millis now_ms) {
  if (node.is_member) return Absence::None;
  if (node.is_cleared) return Absence::Cleared;
  if (node.quarantined_until_ms > now_ms) return Absence::Quarantined;
  if (node.isolated_until_ms > now_ms) return Absence::Isolated;
  if (node.service == Service::Off) return Absence::Off;
  if (node.service == Service::Stopped) return Absence::Stopped;
  if (node.is_split_off) return Absence::SplitOff;
  return node.awaits_network ? Absence::Disconnected : Absence::Joining;
}

const char* name_of(Absence absence) { return kAbsenceTexts[static_cast<std::size_t>(absence)].name; }

const char* in_words(Absence absence) { return kAbsenceTexts[static_cast<std::size_t>(absence)].words; }

std::vector<Millis> recent_losses(const NodeFacts& node, Millis now_ms) {
  std::vector<Millis> recent = node.losses_ms;
  std::erase_if(recent, [&](Millis at_ms) { return at_ms <= now_ms - kLossesCountFor_ms; });
  return recent;
}

}  // namespace clus::membership
