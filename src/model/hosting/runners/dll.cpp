#include "model/hosting/runners/dll.hpp"

#include "model/state/resources/dll_rows.hpp"

namespace clus::model {
namespace {

class DllRunner final : public Runner {
 public:
  DllRunner(Transaction& tx, const std::string& cluster_id, Runner& simulation)
      : is_hosted_(!tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(kSupervisor).empty()),
        simulation_(simulation) {}

  Pledge take(const Job& job) override {
    if (!is_hosted_) return {job.now_ms, report_without_dll(job.resource)};
    const faults::Simulation at_once{.scenario = job.simulation.scenario};
    Pledge pledge = simulation_.take({job.group, job.resource, job.node, at_once, job.now_ms});
    const failover::Order& order = job.resource.order;
    if (!pledge.report || pledge.at_ms > order.deadline_ms)
      return {order.deadline_ms, failover::Report{order.number, Error::Timeout}};
    if (pledge.report->status != Error::None) return pledge;
    return pledge.at_ms > job.now_ms ? Pledge{pledge.at_ms} : Pledge{};
  }

  Pledge watch(const Job& job, const Pledge& pledge) override { return simulation_.watch(job, pledge); }

 private:
  const bool is_hosted_;
  Runner& simulation_;
};

}  // namespace

std::unique_ptr<Runner> make_dll_runner(Transaction& tx, const std::string& cluster_id, Runner& simulation) {
  return std::make_unique<DllRunner>(tx, cluster_id, simulation);
}

failover::Report report_without_dll(const failover::Resource& resource) {
  const failover::Order& order = resource.order;
  if (order.is_open() && order.task != failover::Task::Start) return {order.number};
  return {order.number, kNoDll, why_without_dll(resource.type)};
}

}  // namespace clus::model
