// Executes the operations of a real cluster's witness, which is online while the etcd voter that it represents is up.
// No share or disk is accessed, and injected faults do not apply.
#include <utility>

#include "model/hosting/runners/runner.hpp"
#include "model/state/nodes/site_voters.hpp"

namespace clus::model {
namespace {

class VoterRunner final : public Runner {
 public:
  VoterRunner(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  Pledge take(const Job& job) override {
    return report(job, job.resource.order.task == failover::Task::Start ? objection(job) : Rejection{});
  }

  Pledge watch(const Job& job, const Pledge&) override {
    Rejection found = objection(job);
    return found.status == Error::None ? Pledge{} : report(job, std::move(found));
  }

 private:
  static Pledge report(const Job& job, Rejection objection) {
    return {job.now_ms, failover::Report{job.resource.order.number, objection.status, std::move(objection.why)}};
  }

  Rejection objection(const Job& job) {
    const auto votes = SiteVotes::read(tx_, cluster_id_);
    return votes ? votes->objection_to_online(job.resource.id) : Rejection{};
  }

  Transaction& tx_;
  const std::string cluster_id_;
};

}  // namespace

std::unique_ptr<Runner> make_voter_runner(Transaction& tx, const std::string& cluster_id) {
  return std::make_unique<VoterRunner>(tx, cluster_id);
}

}  // namespace clus::model
