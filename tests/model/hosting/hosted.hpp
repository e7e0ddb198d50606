#pragma once
// A cluster of three nodes with the group Web on N1, and its resource App.
#include "../fixture.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/settle.hpp"
#include "model/resources/resources.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model::test {

class Hosted : public ModelTest {
 protected:
  using S = ResourceState;

  Hosted() {
    cluster_ = make(plan_of("C1", {"N1", "N2", "N3"})).cluster_id;
    group_ = *create_group(context_, cluster_, "Web", 9'999, 1);
    app_ = add("App");
  }
  std::string add(const std::string& name, const std::string& type = "Generic Service") {
    return *create_resource(context_, cluster_, group_, name, type, false);
  }

  // The program of the test. Whoever looks has another configuration, in which nothing takes time or fails.
  Context program() { return {store_, random_, clock_, &configured_}; }
  void pass(Millis ms) {
    static const faults::Simulation kOther{.is_default = false};
    clock_.now_ms += ms;
    EXPECT_EQ(settle_groups({store_, random_, clock_, &kOther}, cluster_).error(), Error::None);
  }

  template <class Body>
  void change(Body&& body) {
    const Status done = run(context_, {keys::seq(cluster_)}, [&](Transaction& tx) -> Status {
      body(tx);
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
  }
  void set_faults(const std::vector<faults::Fault>& all) {
    change([&](Transaction& tx) { StoredFaults(tx, cluster_).replace(all); });
  }

  failover::Group group() {
    failover::Group found;
    change([&](Transaction& tx) { found = *Hosting(tx, context_, cluster_).load(group_); });
    return found;
  }
  failover::Resource app() { return group().resources.front(); }

  faults::Simulation configured_{100, 50};
  std::string cluster_, group_, app_;
};

}  // namespace clus::model::test
