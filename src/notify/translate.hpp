#pragma once
// From what a transaction has changed to the events that a port tells of it.
#include <vector>

#include "notify/derived_values.hpp"
#include "notify/mirror.hpp"

namespace clus::notify {

// What is told only for those who have an Interest in it.
struct Extras {
  bool registry = false;
  DerivedValues* derived = nullptr;      // properties and possible owners that change although nobody sets them
};

// The events in their order, and the mirror as it is afterwards. Registry events have their folded path for a name.
std::vector<Event> translate(const store::Batch& batch, const Changes& changes, Mirror& mirror, Extras extras);

// A cluster that is gone is told of by the change of its state alone.
Event destroyed_event(const Mirror& mirror);

// Of a port that has come too late for what the store remembers.
Event lost_events(const Mirror& mirror);

}  // namespace clus::notify
