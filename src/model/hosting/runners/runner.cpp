#include "model/hosting/runners/runner.hpp"

#include <string_view>

#include "model/hosting/runners/simulated.hpp"

namespace clus::model {
namespace {

struct RunnerKind {
  std::string_view name;
  std::unique_ptr<Runner> (*make)(Transaction& tx, const std::string& cluster_id);
};

constexpr RunnerKind kRunnerKinds[] = {
    {"", make_simulated_runner},
};

// Stands for every runner that has no line above, also for those of later versions. Its orders wait in their rows.
class RunnerElsewhere final : public Runner {
 public:
  Pledge take(const Job&) override { return {}; }
  Pledge watch(const Job&, const Pledge& pledge) override { return pledge; }
};

}  // namespace

std::unique_ptr<Runner> make_runner(const std::string& name, Transaction& tx, const std::string& cluster_id) {
  for (const RunnerKind& kind : kRunnerKinds)
    if (kind.name == name) return kind.make(tx, cluster_id);
  return std::make_unique<RunnerElsewhere>();
}

}  // namespace clus::model
