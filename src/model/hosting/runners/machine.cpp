// Checks operations on real resources within the transaction that issues them. A process on the node's machine, the
// runner, then reads them from the store (assignments.hpp) and executes them. Injected faults do not apply.
#include "model/hosting/runners/machine.hpp"

#include <algorithm>
#include <utility>

#include "failover/links.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/real_rows.hpp"

namespace clus::model {
namespace {

// Returns the resource's name for a command that root will paste into a shell, or its ID if the name is not shell-safe.
std::string word_for(const failover::Resource& resource) {
  std::string bare = resource.name;
  const bool has_spaces = std::erase(bare, ' ') != 0;
  if (bare.empty() || bare.front() == '-' || !is_host_name(bare)) return resource.id;
  return has_spaces ? '\'' + resource.name + '\'' : resource.name;
}

// Returns the result of an operation on a machine that has no process to run resources: a stop or termination succeeds,
// and anything else fails.
failover::Report report_without_runner(const failover::Resource& resource, const std::string& machine) {
  const failover::Order& order = resource.order;
  if (order.is_open() && order.task != failover::Task::Start) return {order.number};
  return {order.number, Error::AccessDenied,
          "No resources are allowed on " + machine + ". To allow this one, run as root on " + machine +
              ": clusnode allow " + word_for(resource)};
}

class MachineRunner final : public Runner {
 public:
  MachineRunner(Transaction& tx, const std::string& cluster_id)
      : tx_(tx), cluster_id_(cluster_id), addresses_(tx, cluster_id) {}

  Pledge take(const Job& job) override {
    if (!shift_of(tx_, job.node.name)) return {job.now_ms, report_without_runner(job.resource, job.node.name)};
    if (job.resource.order.task != failover::Task::Start) return {};
    Rejection objection = objection_to_address(job.resource);
    if (objection.status == Error::None) objection = objection_to_link(job);
    if (objection.status == Error::None) return {};
    return {job.now_ms, failover::Report{job.resource.order.number, objection.status, std::move(objection.why)}};
  }

  Pledge watch(const Job& job, const Pledge& pledge) override {
    Rejection objection = pledge.report ? Rejection{} : objection_to_link(job);
    if (objection.status == Error::None) return pledge;
    return {job.now_ms, failover::Report{job.resource.order.number, objection.status, std::move(objection.why)}};
  }

 private:
  // Returns the error for an address whose link the cluster knows to be down. The machine itself cannot detect a port
  // that drops all traffic.
  Rejection objection_to_link(const Job& job) {
    if (!failover::lacks_link(job.resource, job.node.number)) return {};
    return addresses_.failed_link(job.resource.id, job.node.number);
  }

  // Returns why an IP address cannot start, if anything. Checking here makes a duplicate address fail instead of
  // waiting for the address's lock. An address without a Network property is checked by the machine instead.
  Rejection objection_to_address(const failover::Resource& resource) {
    if (!is_address_type(resource.type)) return {};
    const auto parameters = tx_.read(keys::reg_parameters(cluster_id_, resource.id));
    return parameters && !parameters->text("Network").empty() ? addresses_.objection(resource.id) : Rejection{};
  }

  Transaction& tx_;
  const std::string cluster_id_;
  AddressResources addresses_;
};

}  // namespace

std::unique_ptr<Runner> make_machine_runner(Transaction& tx, const std::string& cluster_id) {
  return std::make_unique<MachineRunner>(tx, cluster_id);
}

void runner_has_left(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node) {
  context.only_looks = true;
  Hosting(tx, context, cluster_id).raise({.kind = GroupEvent::Kind::RunnerLeft, .nodes = {node}});
}

bool apply_loss_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event) {
  const failover::Node* const found = hosting.world().find(event.node());
  const std::string machine = found ? found->name : std::string();
  // Nothing to do if the machine holds a lease again: it then reports its resources' results itself.
  if (shift_of(tx, machine)) return true;
  GroupBatch batch(tx, event);
  for (const auto& [key, row] : groups_of_node(tx, cluster_id, event.node())) {
    const std::string id = key.substr(key.rfind('/') + 1);
    if (event.has_passed(id)) continue;
    if (!batch.take(id)) return false;
    auto group = hosting.load(id);
    if (!group) continue;
    for (const failover::Resource& each : group->resources)
      if (hosting.dispatch().errand_of(each.id).runner == kMachineRunner && failover::is_active(each))
        hosting.dispatch().deliver(each.id, report_without_runner(each, machine));
    hosting.advance(*group);
  }
  return true;
}

bool has_to_stay(const Dispatch& dispatch, const failover::Resource& resource) {
  const std::string runner = dispatch.errand_of(resource.id).runner;
  const bool ends_unasked =
      resource.order.task == failover::Task::Terminate && (runner == kMachineRunner || runner == kDllRunner);
  return failover::is_active(resource) && !ends_unasked;
}

bool has_to_stay(const Dispatch& dispatch, const failover::Group& group) {
  return std::any_of(group.resources.begin(), group.resources.end(),
                     [&](const failover::Resource& each) { return has_to_stay(dispatch, each); });
}

}  // namespace clus::model
