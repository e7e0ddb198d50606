#include "runner/processes/application.hpp"

#include "base/text.hpp"
#include "runner/processes/alarm.hpp"
#include "runner/processes/enclosure.hpp"

namespace clus::runner::processes {
namespace {

class ApplicationDriver final : public Driver {
 public:
  ApplicationDriver(const Grant& grant, Voice voice, Logs& logs)
      : grant_(std::get<ApplicationGrant>(grant.what)),
        alarm_(std::move(voice)),
        output_(logs, grant.lock),
        enclosure_(output_, grant_.host_name) {}

  ~ApplicationDriver() override { alarm_.disarm(); }

  Outcome start(std::stop_token token) override {
    return outcome_of([&] {
      const Account account = find_account(grant_.user);
      enclosure_.open(token);
      output_.note("start");
      process_ = enclosure_.start({grant_.arguments, environment_of(account), grant_.directory, account}, token,
                                  [this](const Ending& ending) { mourn(ending); });
      alarm_.arm();
    });
  }

  Outcome check(Check /*check*/, std::stop_token /*token*/) override { return alarm_.failure(); }

  Outcome stop(std::stop_token token) override {
    alarm_.disarm();
    if (process_) {
      enclosure_.ask_to_end(*process_);
      if (!enclosure_.await(*process_, token))
        return {Error::Timeout, program() + " did not exit after SIGTERM. " + output_.whereabouts()};
    }
    return terminate(token);
  }

  Outcome terminate(std::stop_token token) override {
    alarm_.disarm();
    return outcome_of([&] { enclosure_.kill_and_await(token); });
  }

 private:
  std::string program() const { return printable(grant_.arguments.at(0)); }

  void mourn(const Ending& ending) {
    enclosure_.kill();
    const std::string event = program() + ' ' + ending.text(), words = output_.last_line();
    output_.note(event);
    alarm_.raise({kProcessAborted, event + ". " + (words.empty() ? "" : "Its last output was \"" + words + "\". ") +
                                       output_.whereabouts()});
  }

  const ApplicationGrant grant_;
  Alarm alarm_;
  Output output_;
  std::shared_ptr<Enclosure::Child> process_;
  Enclosure enclosure_;  // declared last, because its thread uses the other members
};

}  // namespace

std::unique_ptr<Driver> drive_application(const Grant& grant, Voice voice, Logs& logs) {
  return std::make_unique<ApplicationDriver>(grant, std::move(voice), logs);
}

}  // namespace clus::runner::processes
