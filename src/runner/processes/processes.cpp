#include "runner/processes/processes.hpp"

#include "runner/processes/application.hpp"
#include "runner/processes/script.hpp"
#include "runner/processes/service.hpp"

namespace clus::runner {
namespace {

constexpr Millis kLeftoverPatience_ms = 10'000;

class MachineProcesses final : public Processes {
 public:
  MachineProcesses(const ProcessFolders& folders, Millis agent_grace_ms)
      : agent_grace_ms_(agent_grace_ms),
        logs_(std::filesystem::absolute(folders.logs)),
        guard_(watch_.bus(), std::filesystem::absolute(folders.run) / "units") {
    guard_.release_leftovers(processes::Patience(kLeftoverPatience_ms, {}).token());
  }

  std::unique_ptr<Driver> drive(const Grant& grant, Voice voice) override {
    if (std::holds_alternative<ApplicationGrant>(grant.what))
      return processes::drive_application(grant, std::move(voice), logs_);
    if (std::holds_alternative<ServiceGrant>(grant.what))
      return processes::drive_service(grant, std::move(voice), watch_, guard_);
    return processes::drive_script(grant, logs_, agent_grace_ms_);
  }

 private:
  const Millis agent_grace_ms_;
  processes::Logs logs_;
  processes::UnitWatch watch_;
  processes::UnitGuard guard_;
};

}  // namespace

std::unique_ptr<Processes> open_processes(const ProcessFolders& folders, Millis agent_grace_ms) {
  ::signal(SIGCHLD, SIG_DFL);  // whoever has started the runner may have ignored it, and no status would be kept
  return std::make_unique<MachineProcesses>(folders, agent_grace_ms);
}

}  // namespace clus::runner
