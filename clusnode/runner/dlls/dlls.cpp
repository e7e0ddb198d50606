#include "runner/dlls/dlls.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "runner/dlls/enclosed_host.hpp"
#include "runner/permissions/permissions.hpp"
#include "runner/processes/alarm.hpp"
#include "supervisor/supervisor.hpp"

namespace clus::runner {
namespace {

using failover::Task;

// Drives one resource of a DLL. The resource host process runs the health checks itself, and reports a failure.
class DllDriver final : public Driver {
 public:
  DllDriver(supervisor::Supervisor& supervisor, DllGrant grant, Voice voice)
      : supervisor_(supervisor),
        grant_(std::move(grant)),
        alarm_(std::make_shared<processes::Alarm>(std::move(voice))) {}

  ~DllDriver() override { alarm_->disarm(); }

  Outcome start(std::stop_token token) override {
    const Outcome started = carry_out(Task::Start, token);
    return started.status != Error::None ? started : processes::outcome_of([this] { alarm_->arm(); });
  }

  Outcome check(Check /*check*/, std::stop_token /*token*/) override { return alarm_->failure(); }
  Outcome stop(std::stop_token token) override { return carry_out(Task::Stop, token); }
  Outcome terminate(std::stop_token token) override { return carry_out(Task::Terminate, token); }

 private:
  struct Awaited {
    std::mutex mutex;
    std::condition_variable_any has_come;
    std::optional<Outcome> outcome;
  };

  Outcome carry_out(Task task, const std::stop_token& token) {
    alarm_->disarm();
    const auto awaited = std::make_shared<Awaited>();
    const auto done = [awaited](const host::Answer& answer) {
      const std::lock_guard lock(awaited->mutex);
      awaited->outcome = Outcome{answer.status, answer.why};
      awaited->has_come.notify_all();
    };
    const auto fails = [alarm = alarm_](const host::Answer& answer) { alarm->raise({answer.status, answer.why}); };
    supervisor_.order(grant_.cluster_id, grant_.resource_id, task, done, fails);
    std::unique_lock lock(awaited->mutex);
    awaited->has_come.wait(lock, token, [&] { return awaited->outcome.has_value(); });
    return awaited->outcome.value_or(Outcome{Error::Timeout, grant_.path + " timed out."});
  }

  supervisor::Supervisor& supervisor_;
  const DllGrant grant_;
  const std::shared_ptr<processes::Alarm> alarm_;
};

}  // namespace

struct Dlls::Running {
  Running(model::Context context, const std::string& machine, const DllFiles& files)
      : configuration(std::filesystem::absolute(files.configuration)),
        permissions(open_permissions(files.permissions, machine)),
        logs(std::filesystem::absolute(files.logs)),
        supervisor(context, {.launch = [this](const std::string& type) { return launch(type); }, .machine = machine}) {}

  // Returns how to launch a resource host for the type. Checks the allowlist again for each host, even for a host that
  // only answers a control code.
  Result<host::Launch> launch(const std::string& type) {
    const Verdict verdict = permissions->judge_dll(type);
    if (const auto* refusal = std::get_if<Outcome>(&verdict)) return cause::keep(refusal->status, refusal->why);
    const auto& grant = std::get<Grant>(verdict);
    const std::string& file = std::get<DllGrant>(grant.what).path;
    const auto program = host::find_program(file);
    if (!program) return program.error();
    return host::Launch{.program = *program,
                        .file = file,
                        .cluster = {},
                        .node = {},
                        .environment = {"CLUSAPI_CONFIG=" + configuration},
                        .starter = enclosing_starter(logs, grant.lock)};
  }

  const std::string configuration;
  const std::unique_ptr<Permissions> permissions;  // the allowlist, for use on the supervisor's thread
  processes::Logs logs;
  supervisor::Supervisor supervisor;
};

Dlls::Dlls(model::Context context, std::string machine, DllFiles files)
    : context_(context), machine_(std::move(machine)), files_(std::move(files)) {}

Dlls::~Dlls() = default;

Dlls::Running& Dlls::running() {
  if (!running_) running_ = std::make_unique<Running>(context_, machine_, files_);
  return *running_;
}

void Dlls::follow(const model::Assignments& assignments, const std::vector<DllGrant>& listed) {
  if (!assignments.dll_types.empty()) running();
  model::DllOffer offer;
  for (const DllGrant& each : listed)
    if (!model::is_among(assignments.dll_types, each.type))
      offer.types.push_back({each.type, std::filesystem::path(each.path).filename()});
  if (!offer.types.empty() && !assignments.cluster_id.empty())
    // Ignore a failure to register the types, because follow() is called periodically.
    (void)model::hand_to_dlls(context_, assignments.cluster_id, offer, model::MissingTypes::AreRegistered);
}

std::unique_ptr<Driver> Dlls::drive(const DllGrant& grant, Voice voice) {
  return std::make_unique<DllDriver>(running().supervisor, grant, std::move(voice));
}

}  // namespace clus::runner
