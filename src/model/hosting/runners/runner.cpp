#include "model/hosting/runners/runner.hpp"

#include <string_view>

namespace clus::model {

#define CLUS_RUNNER(name) std::unique_ptr<Runner> make_##name##_runner(Transaction& tx, const std::string& cluster_id);
#include "runner_kinds.inc"
#undef CLUS_RUNNER

namespace {

struct RunnerKind {
  std::string_view name;
  std::unique_ptr<Runner> (*make)(Transaction& tx, const std::string& cluster_id);
};

constexpr RunnerKind kRunnerKinds[] = {
#define CLUS_RUNNER(name) {#name, make_##name##_runner},
#include "runner_kinds.inc"
#undef CLUS_RUNNER
};

// Stands in for an unknown kind of executor, as from a later version. Does nothing, so operations stay stored for the
// real one.
class RunnerElsewhere final : public Runner {
 public:
  Pledge take(const Job&) override { return {}; }
  Pledge watch(const Job&, const Pledge& pledge) override { return pledge; }
};

}  // namespace

std::unique_ptr<Runner> make_runner(const std::string& name, Transaction& tx, const std::string& cluster_id) {
  for (const RunnerKind& kind : kRunnerKinds)
    if (kind.name == (name.empty() ? "simulated" : std::string_view(name))) return kind.make(tx, cluster_id);
  return std::make_unique<RunnerElsewhere>();
}

}  // namespace clus::model
