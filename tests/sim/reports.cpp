#include "sim/reports.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/members.hpp"
#include "model/cluster/outage.hpp"
#include "model/cluster/witness.hpp"
#include "model/faults/faults.hpp"
#include "model/ground/keys.hpp"
#include "model/groups/drain.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"
#include "model/hosting/reports.hpp"
#include "model/resources/dependencies.hpp"
#include "model/resources/resources.hpp"
#include "model/state/nodes/witness.hpp"
#include "sim/forming.hpp"
#include "sim/referee.hpp"

namespace clus::sim {
namespace {

constexpr int kActsAmongRunners = 24, kStepsToRest = 2'000;
constexpr char kServiceType[] = "Generic Service", kWitnessType[] = "File Share Witness", kDllType[] = "Worker";

class ReportsRun {
 public:
  ReportsRun(std::uint64_t seed, bool tracing)
      : world_(seed, tracing),
        random_(world_.random),
        pace_{ticks(1, 30), ticks(1, 30)},  // never nothing: each start is to be seen
        nodes_(static_cast<std::size_t>(random_.between(2, 4))),
        id_(form()),
        rows_(world_.store, id_),
        runners_(world_, nodes_, hooks()),
        referee_(world_, rows_, runners_) {
    world_.store.on_change = [this] { follow(); };
    make_group();
    if (random_.chance(50)) make_group();
    has_bad_disk_ = random_.chance(40);
    if (has_bad_disk_) world_.store.fault_percent = 5;
  }

  void play() {
    plan_act(kActsAmongRunners);
    for (int calm_steps = 0; world_.step(); plan_look())
      if (is_calm_ && ++calm_steps > kStepsToRest) world_.check(false, "it does not come to rest");
    referee_.check_rest();
  }

 private:
  model::Context context() { return world_.context(pace_); }

  template <class T>
  const T& any(const std::vector<T>& all) {
    return all[random_.below(all.size())];
  }
  std::uint32_t number(std::int64_t low, std::int64_t high) {
    return static_cast<std::uint32_t>(random_.between(low, high));
  }
  std::uint32_t ticks(std::int64_t low, std::int64_t high) { return number(low, high) * std::uint32_t{kTick_ms}; }
  failover::NodeNumber any_node() { return number(1, runners_.count()); }
  failover::NodeNumber any_owner() {
    const auto group = rows_.groups().find(any(groups_));
    return group == rows_.groups().end() ? any_node() : group->second.place.owner();
  }

  void said(const char* what, const std::string& whom, const Status& status) {
    if (world_.tracing()) world_.trace(whom + ": " + what + " returns " + std::to_string(to_win32(status.error())));
  }

  // ---- the cluster ----

  std::string form() {
    world_.store.fault_percent = 0;
    std::string id = form_cluster(world_, context(), nodes_);
    const Status handed = model::hand_to_dlls(context(), id, {"sim", {{kDllType}}}, model::MissingTypes::AreRegistered);
    world_.check(static_cast<bool>(handed), "no type for the runners");
    return id;
  }

  template <class Edit>
  void configure(const std::string& key, Edit&& edit) {
    const Status done = model::run(context(), {model::keys::seq(id_)}, [&](model::Transaction& tx) -> Status {
      model::Record record = tx.read(key).value();
      edit(record);
      tx.write(key, record);
      return {};
    });
    world_.check(static_cast<bool>(done), "a property cannot be set");
  }

  void make_group() {
    const std::string name = "G" + std::to_string(groups_.size());
    const std::string group = *model::create_group(context(), id_, name, 9'999, any_node());
    groups_.push_back(group);
    configure(model::keys::reg_group(id_, group), [&](model::Record& key) {
      key.set_number("FailoverThreshold", number(0, 4));
      key.set_number("AutoFailbackType", number(0, 1));
      key.set_list("PreferredOwners", {std::to_string(any_node())});
    });
    const unsigned simulated_percent = random_.chance(50) ? 0 : 50;
    std::vector<std::string> members;
    for (std::uint32_t left = number(1, 3); left > 0; --left)
      members.push_back(make_resource(group, random_.chance(simulated_percent) ? kServiceType : kDllType, members));
    if (witness_.empty() && random_.chance(15)) witness_ = make_resource(group, kWitnessType, {});
    said("online", group, model::online_group(context(), id_, group, {}));
  }

  // Its times are so short that deadlines pass and retries come between the acts.
  std::string make_resource(const std::string& group, const char* type, const std::vector<std::string>& earlier) {
    const std::string name = "R" + std::to_string(resources_.size());
    std::string id = *model::create_resource(context(), id_, group, name, type, false);
    resources_.push_back(id);
    const std::uint32_t action = random_.chance(70) ? 2 : number(0, 1);
    configure(model::keys::reg_resource(id_, id), [&](model::Record& key) {
      key.set_number("PendingTimeout", ticks(40, 270));
      key.set_number("DeadlockTimeout", ticks(40, 270));
      key.set_number("LooksAlivePollInterval", ticks(100, 400));
      key.set_number("RestartAction", action);
      key.set_number("RestartThreshold", number(0, 1));
      key.set_number("RestartDelay", ticks(0, 60));
      key.set_number("RetryPeriodOnFailure", ticks(200, 1'200));
    });
    referee_.note_resource(id, {type, depend(id, earlier), action != 0});
    return id;
  }

  std::vector<std::vector<std::string>> depend(const std::string& id, const std::vector<std::string>& earlier) {
    if (earlier.empty() || random_.chance(25)) return {};
    std::vector<std::string> part = random_.chance(40) ? earlier : std::vector{any(earlier)};
    std::string expression;
    for (const std::string& provider : part) expression += (expression.empty() ? "[" : " or [") + provider + "]";
    const Status done = model::set_dependency_expression(context(), id_, id, expression);
    world_.check(static_cast<bool>(done), "a dependency cannot be set");
    return {std::move(part)};
  }

  // ---- between the store and the runners ----

  std::vector<OpenOrder> open_orders() {
    const model::DllResources found = *model::read_dll_resources(context(), id_, model::Reach::AllClusters);
    std::vector<OpenOrder> orders;
    for (const auto& [id, dll_resource] : found.dll_resources)
      if (dll_resource->order.is_open() && !dll_resource->is_held_back) orders.push_back({id, dll_resource->order});
    return orders;
  }

  Runners::Hooks hooks() {
    return {[this] { return open_orders(); },
            [this](const std::string& id, const failover::Report& report) { deliver(id, report); },
            [this](const std::string& id, failover::NodeNumber node) { referee_.check_work(id, node); }};
  }

  void follow() {
    const std::vector<RowChange> changes = rows_.follow();
    for (failover::NodeNumber node = 1; node <= runners_.count(); ++node) runners_.set_up(node, rows_.is_up(node));
    for (const RowChange& change : changes) {
      if (world_.tracing()) trace(change.id);
      const ResourceRow* const row = rows_.find(change.id);
      if (!row) runners_.drop(change.id);
      referee_.check_change(change);
      if (row && !row->is_simulated() && row->resource.order.is_open()) runners_.wake(row->resource.order.node);
    }
  }

  void trace(const std::string& id) {
    const ResourceRow* const row = rows_.find(id);
    if (!row) return world_.trace(id + " is deleted");
    constexpr const char* kTasks[] = {"ended", "start", "stop", "terminate"};
    const failover::Resource& it = row->resource;
    const failover::Place& place = rows_.place_of(*row);
    world_.trace(id + (it.wanted ? " +" : " -") + " state " + std::to_string(static_cast<unsigned>(it.state)) +
                 (it.is_stuck ? ", stuck" : "") + ", order " + std::to_string(it.order.number) + ' ' +
                 kTasks[static_cast<std::size_t>(it.order.task)] + ", on node " + std::to_string(place.owner()) +
                 (place.is_moving() ? ", moving" : "") + (row->is_simulated() ? ", simulated" : ""));
  }

  void deliver(const std::string& id, const failover::Report& report) {
    if (random_.chance(80)) look();
    const bool is_settled = !is_due(), is_late = referee_.is_late(id, report);
    const std::uint64_t changes = world_.store.change_count();
    if (world_.tracing())
      world_.trace(id + ": order " + std::to_string(report.order) + " brings " +
                   std::to_string(to_win32(report.status)));
    const Status heard = model::report(context(), id_, id, report);
    if (!is_settled) return;
    if (is_late && world_.store.change_count() != changes) world_.check(false, id + " is changed by a late report");
    if (!is_late && heard && !referee_.is_late(id, report)) world_.check(false, id + " ignores a report");
  }

  // ---- time ----

  bool is_due() const { return rows_.next_due() != 0 && rows_.next_due() <= world_.clock.now(); }

  void look() {
    if (!is_due()) return;
    if (model::settle(context(), id_, 1'000, [](const std::string&) { return Error::None; }) && !is_due())
      referee_.check_waits();
  }

  // Mostly somebody looks when something is due. Sometimes nobody does for a while.
  void plan_look() {
    const Millis due_ms = rows_.next_due();
    if (due_ms == 0 || (planned_ms_ != 0 && planned_ms_ <= due_ms)) return;
    planned_ms_ = due_ms;
    const Millis lazy_ms = !is_calm_ && random_.chance(is_due() ? 60 : 10) ? ticks(1, 400) : 0;
    world_.at(std::max<Millis>(due_ms - world_.clock.now(), 0) + lazy_ms, [this, due_ms] {
      if (planned_ms_ != due_ms) return;
      planned_ms_ = 0;
      look();
    });
  }

  void plan_act(int left) {
    const std::int64_t most = random_.chance(15) ? 500 : random_.chance(60) ? 80 : 8;
    world_.at(ticks(0, most), [this, left] {
      if (left == 0) return calm_down();
      if (random_.chance(80)) look();
      if (has_bad_disk_ && random_.chance(35)) world_.store.refuses_settling = random_.chance(40);
      act();
      if (!is_due()) referee_.check_waits();
      plan_act(left - 1);
    });
  }

  void calm_down() {
    world_.trace("calm");
    is_calm_ = true;
    world_.store.fault_percent = 0;
    world_.store.refuses_settling = false;
    runners_.calm_down();
    clear_faults();
    (void)model::restore_quorum(context(), id_);  // first: without quorum no node is resumed
    for (failover::NodeNumber node = 1; node <= runners_.count(); ++node)
      (void)model::resume_node(context(), id_, node);
  }

  // ---- acts ----

  void act() {
    const std::uint64_t roll = random_.below(100);
    if (roll < 30) return act_on_group(any(groups_));
    if (roll < 52) return act_on_resource(any(resources_));
    if (roll < 76) return act_on_node(random_.chance(50) ? any_node() : any_owner());
    if (roll < 86) return runners_.crash();
    if (roll < 95) return add_fault();
    if (roll < 97) return clear_faults();
    if (witness_.empty()) return;
    said("choose as witness", witness_,
         model::choose_quorum(context(), id_, witness_, std::nullopt, model::quorum_type::kHybrid));
  }

  void act_on_group(const std::string& group) {
    const std::uint64_t roll = random_.below(100);
    const model::Destination to{.node = random_.chance(50) ? any_node() : 0,
                                .queues = random_.chance(50),
                                .returns = random_.chance(30),
                                .to_persistent = random_.chance(50)};
    if (roll < 25) return said("online", group, model::online_group(context(), id_, group, {.node = to.node}));
    if (roll < 38) return said("offline", group, model::offline_group(context(), id_, group));
    if (roll < 88) return said("move", group, model::move_group(context(), id_, group, to));
    if (roll < 95) return said("cancel", group, model::cancel_group_operation(context(), id_, group));
    said("destroy", group, model::destroy_group(context(), id_, group));
  }

  void act_on_resource(const std::string& id) {
    const std::uint64_t roll = random_.below(100);
    const failover::Wish wish{
        .lasts = random_.chance(60), .best_node = random_.chance(20), .terminates = random_.chance(40)};
    if (roll < 25) return said("online", id, model::online_resource(context(), id_, id, wish));
    if (roll < 47) return said("offline", id, model::offline_resource(context(), id_, id, wish));
    if (roll < 60) return said("restart", id, model::restart_resource(context(), id_, id));
    if (roll < 78) return said("fail", id, model::fail_resource(context(), id_, id, Error::GenFailure));
    if (roll < 94) return said("regroup", id, model::change_resource_group(context(), id_, id, any(groups_)));
    said("delete", id, model::delete_resource(context(), id_, id));
  }

  void act_on_node(failover::NodeNumber node) {
    const std::string name = "node " + std::to_string(node);
    const std::uint64_t roll = random_.below(100);
    if (roll < 30) {
      said("down", name, model::take_nodes_down(context(), id_, {node}));
      if (roll < 12) said("up", name, model::bring_nodes_up(context(), id_, {node}));
      return;
    }
    if (roll < 45) return said("up", name, model::bring_nodes_up(context(), id_, {node}));
    if (roll < 50) return said("cut", "quorum", model::cut_quorum(context(), id_));
    if (roll < 66) return said("restore", "quorum", model::restore_quorum(context(), id_));
    if (roll < 68) return said("evict", name, model::evict_member(context(), id_, node));
    const model::Drain drain{.wanted = random_.chance(70), .forced = random_.chance(50)};
    if (roll < 84) return said("pause", name, model::pause_node(context(), id_, node, drain));
    said("resume", name, model::resume_node(context(), id_, node, static_cast<model::DrainedGroups>(number(0, 2))));
  }

  void add_fault() {
    const bool is_of_type = random_.chance(30);
    faults::Fault fault{.kind = is_of_type ? faults::Kind::Type : faults::Kind::Resource,
                        .name = is_of_type ? kServiceType : any(resources_),
                        .step = static_cast<faults::Step>(number(1, 4)),
                        .times = random_.chance(50) ? faults::kAlways : number(1, 3)};
    if (random_.chance(30)) fault.nodes = {"N" + std::to_string(any_node())};
    const std::uint64_t roll = random_.below(100);
    if (roll < 60) fault.status = Error::GenFailure;
    if (roll >= 45 && roll < 80) fault.delay_ms = ticks(1, 400);
    fault.hangs = roll >= 80;
    const auto added = model::add_fault(context(), {id_, "C"}, fault);
    if (added) referee_.note_fault(fault);
    said("add a fault", fault.name, added.error());
  }

  void clear_faults() {
    referee_.forget_faults();
    said("clear", "faults", model::clear_faults(context(), {id_, "C"}, {}));
  }

  World world_;
  SeededRandom& random_;
  const faults::Simulation pace_;
  const std::size_t nodes_;
  const std::string id_;
  Rows rows_;
  Runners runners_;
  Referee referee_;
  std::vector<std::string> groups_, resources_;  // also those that are deleted
  std::string witness_;                          // the resource that may be chosen as one
  Millis planned_ms_ = 0;                        // the due time for which a look is planned
  bool has_bad_disk_ = false, is_calm_ = false;
};

}  // namespace

void run_reports_seed(std::uint64_t seed, bool tracing) { ReportsRun(seed, tracing).play(); }

}  // namespace clus::sim
