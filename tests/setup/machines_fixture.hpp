#pragma once
// Machines that are nothing but their alive keys.
#include "fixture.hpp"
#include "model/state/nodes/machines.hpp"
#include "setup/machine_link.hpp"

namespace clus::setup::test {

class MachinesTest : public SetupTest {
 protected:
  MachinesTest() {
    config_.timeouts.retry_ms = 0;
    for (const char* machine : {"A", "B", "C"}) arrive(machine);
  }

  void arrive(const std::string& machine, const model::Alive& alive = {.boot = "first"}) {
    const std::string value = model::encode_alive(machine, alive);
    EXPECT_TRUE(inner().txn(
        {.then = {store::Put{model::keys::alive(machine), value}, store::Put{model::keys::arrived(machine), value}}}));
  }
  void vanish(const std::string& machine) {
    EXPECT_TRUE(inner().txn({.then = {store::Delete{model::keys::alive(machine)}}}));
  }

  Environment site() {
    Environment all = environment();
    all.of_machines = true;
    return all;
  }

  Error form(const Progress& progress = {}) {
    CreateRequest request;
    request.name = "C1";
    request.nodes = {"A", "B", "C"};
    const auto made = create_cluster(site(), *make_link(site()), request, progress);
    if (made) id_ = *made;
    return made.error();
  }

  // Runs `event` once, between the reads of the next transaction and its commit.
  void before_next_commit(const std::function<void()>& event) {
    store_.before_commit = [this, event, next = store_.commits + 1] {
      if (store_.commits == next) event();
    };
  }

  std::string id_;
};

}  // namespace clus::setup::test
