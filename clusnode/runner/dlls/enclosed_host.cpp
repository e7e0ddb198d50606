#include "runner/dlls/enclosed_host.hpp"

#include "base/cause.hpp"
#include "runner/processes/enclosure.hpp"

namespace clus::runner {
namespace {

class EnclosedHost final : public host::Process {
 public:
  EnclosedHost(processes::Logs& logs, const std::string& log_name) : output_(logs, log_name), enclosure_(output_, "") {}

  void start(const std::string& program, int channel) {
    constexpr Millis kPatience_ms = 60'000;
    const processes::Patience patience(kPatience_ms, {});
    const processes::Account root = processes::find_account("root");
    id_ = enclosure_.open(patience.token());
    output_.note("start");
    child_ = enclosure_.start({.arguments = {program, "--channel", "0"},
                               .environment = environment_of(root),
                               .account = root,
                               .input = channel},
                              patience.token());
  }

  std::int64_t id() const override { return id_; }

  std::optional<std::string> ending() override {
    static std::stop_source at_once;  // static, because g++ 12 wrongly warns that a local one is uninitialized
    at_once.request_stop();
    const auto ended = enclosure_.await(*child_, at_once.get_token());
    if (!ended) return std::nullopt;
    return (ended->by_signal ? "by signal " : "with status ") + std::to_string(ended->number);
  }

  // Kills the host and waits, without a timeout, until all its processes have exited. Until then its resources are not
  // reported as ended, so their locks stay.
  void kill() override { enclosure_.kill_and_await({}); }

 private:
  processes::Output output_;
  std::shared_ptr<processes::Enclosure::Child> child_;
  pid_t id_ = 0;
  processes::Enclosure enclosure_;  // declared last, because its thread uses the other members
};

}  // namespace

host::Starter enclosing_starter(processes::Logs& logs, const std::string& log_name) {
  return
      [&logs, log_name](const std::string& program, std::intptr_t channel) -> Result<std::unique_ptr<host::Process>> {
        auto process = std::make_unique<EnclosedHost>(logs, log_name);
        const Outcome started = processes::outcome_of([&] { process->start(program, static_cast<int>(channel)); });
        if (started.status != Error::None) return cause::keep(started.status, started.why);
        return std::unique_ptr<host::Process>(std::move(process));
      };
}

}  // namespace clus::runner
