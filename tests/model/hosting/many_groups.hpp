#pragma once
// A cluster of three nodes whose groups are all on N1, and the operations that concern them all.
#include "hosted.hpp"
#include "model/faults/faults.hpp"
#include "model/hosting/dll_types.hpp"

namespace clus::model::test {

class ManyGroups : public Hosted {
 public:
  static constexpr char kType[] = "Guest";

  struct Operation {
    const char* name;
    std::function<Status(ManyGroups&, Context)> run;
  };

  // Each one finds what the one before has left.
  static std::vector<Operation> operations() {
    static const DllOffer kOffer{"supervisor", {{kType}}};
    using G = ManyGroups;
    return {
        {"cut", [](G& it, Context by) { return cut_quorum(by, it.cluster_); }},
        {"restore", [](G& it, Context by) { return restore_quorum(by, it.cluster_); }},
        {"drain", [](G& it, Context by) { return it.drain(by); }},
        {"resume", [](G& it, Context by) { return resume_node(by, it.cluster_, 1, DrainedGroups::ComeBack); }},
        {"down", [](G& it, Context by) { return take_nodes_down(by, it.cluster_, {1}); }},
        {"up", [](G& it, Context by) { return bring_nodes_up(by, it.cluster_, {1}); }},
        {"shut down",
         [](G& it, Context by) {
           return take_nodes_down(by, it.cluster_, {1, 2, 3});
         }},
        {"start",
         [](G& it, Context by) {
           return bring_nodes_up(by, it.cluster_, {1, 2, 3});
         }},
        {"fault", [](G& it, Context by) { return it.add_health_fault(by); }},
        {"host", [](G& it, Context by) { return hand_to_dlls(by, it.cluster_, kOffer, MissingTypes::Stay); }},
        {"end host", [](G& it, Context by) { return supervisor_has_left(by, it.cluster_, kOffer.supervisor); }},
        {"simulate", [](G& it, Context by) { return forget_dll(by, it.cluster_, kType); }},
        {"evict", [](G& it, Context by) { return evict_member(by, it.cluster_, 1); }},
        {"add", [](G& it, Context by) { return Status(add_member(by, it.cluster_, "attempt", "N4").error()); }},
    };
  }

  // The groups are starting afterwards. They prefer N1 and go back there, and their resources name it as an owner.
  void add_groups(std::size_t count) {
    change([&](Transaction& tx) { write_type(tx, cluster_, {kType, kType, "guest.dll"}); });
    while (groups_.size() < count) {
      const std::string name = std::to_string(groups_.size());
      const std::string id = groups_.emplace_back(*create_group(program(), cluster_, "G" + name, 9'999, 1));
      const std::string resource = *create_resource(program(), cluster_, id, "R" + name, kType, false);
      change([&](Transaction& tx) {
        Record group = *tx.read(keys::reg_group(cluster_, id));
        group.set_list("PreferredOwners", {"1"});
        group.set_number("AutoFailbackType", 1);
        tx.write(keys::reg_group(cluster_, id), group);
        Record key = *tx.read(keys::reg_resource(cluster_, resource));
        key.set_list("PossibleOwners", {"1", "2", "3"});
        tx.write(keys::reg_resource(cluster_, resource), key);
      });
      EXPECT_EQ(online_group(program(), cluster_, id, {}).error(), Error::IoPending);
    }
  }

  Context program_with_room_for(std::size_t rows) {
    Context context = program();
    context.rows_at_once = rows;
    return context;
  }

  // Returns how many of the groups have this owner, and their resource in this state.
  std::size_t count(failover::NodeNumber owner, ResourceState state) {
    std::size_t found = 0;
    change([&](Transaction& tx) {
      Hosting hosting(tx, context_, cluster_);
      for (const std::string& id : groups_) {
        const failover::Group group = *hosting.load(id);
        if (group.place.owner() == owner && group.resources.front().state == state) ++found;
      }
    });
    return found;
  }

 protected:
  Status drain(Context by) {
    const Status paused = pause_node(by, cluster_, 1, {.wanted = true});
    return paused.error() == Error::IoPending ? Status() : paused;
  }

  Status add_health_fault(Context by) {
    const faults::Fault fault{.kind = faults::Kind::Type,
                              .name = kType,
                              .step = faults::Step::Health,
                              .times = 1,
                              .status = Error::GenFailure};
    return add_fault(by, {cluster_, "C1"}, fault).error();
  }

  std::vector<std::string> groups_;
};

}  // namespace clus::model::test
