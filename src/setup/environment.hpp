#pragma once
// What a setup call works on. The caller owns all of it, and keeps it alive for as long as the call.
#include "base/guid.hpp"
#include "config/config.hpp"
#include "model/transaction.hpp"
#include "store/owner.hpp"

namespace clus::setup {

struct Environment {
  store::Store& store;
  store::Owners& owners;
  Random& random;
  const Clock& clock;
  const config::Config& config;
  const faults::Simulation* simulation = nullptr;  // of resources; null: as in model::Context
  model::Transaction* whole = nullptr;             // the same
  bool of_machines = false;                        // the nodes of the call are machines of the site
  bool is_real = false;                            // so is its cluster; the calls find that out by themselves
  bool is_administrator = true;                    // the caller, of the nodes that it creates or adds

  model::Context model() const {
    return {.store = store,
            .random = random,
            .clock = clock,
            .simulation = simulation,
            .whole = whole,
            .strict = config.strict_mode()};
  }
  Environment with(const config::Config& other) const {
    return {store, owners, random, clock, other, simulation, whole, of_machines, is_real, is_administrator};
  }
};

}  // namespace clus::setup
