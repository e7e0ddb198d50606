#include "setup/machine_link.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "model/state/nodes/machines.hpp"
#include "setup/embedded_link.hpp"

namespace clus::setup {
namespace {

class MachineLink final : public WaitingLink {
 public:
  explicit MachineLink(const Environment& environment) : context_(environment.model()), timers_(make_embedded_link()) {}

  void ask(const Question& question) override {
    asked_.insert_or_assign(question.index, question);
    timers_->ask(question);
  }

  void arm(const membership::Event& event, Millis delay_ms) override { timers_->arm(event, delay_ms); }
  void pause(Millis duration_ms) override { timers_->pause(duration_ms); }

  membership::Event next() override {
    membership::Event event = timers_->next();
    auto* const answer = std::get_if<membership::NodeAnswered>(&event);
    const auto asked = answer != nullptr && answer->status == Error::None ? asked_.find(answer->node) : asked_.end();
    // If the event answers the node's latest request, replace its status with the real machine's. Leave stale answers,
    // and those that the setup call itself supplied.
    if (asked != asked_.end() && asked->second.ask == answer->ask) {
      const Question& question = asked->second;
      answer->status = machine_answer(context_, question.node, question.step);
      // The local replica may lag, so catch up once per call before reporting a machine as unreachable.
      if (answer->status == Error::NodeUnreachable && !std::exchange(has_caught_up_, true) && context_.store.catch_up())
        answer->status = machine_answer(context_, question.node, question.step);
    }
    return event;
  }

  bool answers_at_once(const std::vector<std::string>& nodes) const override {
    return std::all_of(nodes.begin(), nodes.end(), [&](const std::string& node) {
      return machine_answer(context_, node, Phase::ValidateNodeState) == Error::None;
    });
  }

 private:
  const model::Context context_;
  const std::unique_ptr<WaitingLink> timers_;
  bool has_caught_up_ = false;
  std::map<membership::NodeIndex, Question> asked_;  // the latest request to each node; older answers are stale
};

}  // namespace

Error machine_answer(model::Context context, const std::string& machine, Phase step) {
  const auto presence = model::find_presence(context, machine);
  if (!presence) return Error::RpcServerUnavailable;
  const bool cleans_up = step == Phase::CleanupNode || step == Phase::FailureCleanup;
  // A machine that is not part of the site has nothing to clean up.
  if (cleans_up && presence->arrived == 0) return Error::None;
  if (!presence->alive) return Error::NodeUnreachable;
  return cleans_up || presence->alive->format == model::kSiteFormat ? Error::None : Error::IncompatibleVersions;
}

std::unique_ptr<WaitingLink> make_link(const Environment& environment) {
  if (environment.of_machines) return std::make_unique<MachineLink>(environment);
  return make_embedded_link();
}

}  // namespace clus::setup
