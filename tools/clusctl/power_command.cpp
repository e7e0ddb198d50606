#include "power_command.hpp"

#include "guarded_program_posix.hpp"
#include "session.hpp"

namespace clusctl {
namespace {

int replace_program(const Call& call) {
  const std::string verb = call.word(0);
#if !defined(_WIN32)
  if ((verb == "windows" || verb == "foreign") && call.words.size() > 1)
    return guard_windows_program({call.words.begin() + 1, call.words.end()}, verb == "windows");
  if ((verb == "changes" || verb == "answers") && call.words.size() > 1)
    refuse_linux_program(call.word(1), verb == "changes");
#endif
  if (verb != "reboot" && verb != "off")
    throw Failure{kFailed, "A test may not shut down a real computer, and this command is not simulated.",
                  R"(Call "reboot" or "poweroff" directly.)"};
  shut_down_simulated({}, verb == "reboot");
  return kDone;
}

}  // namespace

void shut_down_simulated(const std::string& name, bool reboots) {
  bypass_faults("none");  // let injected faults apply, because the program under test asked for this shutdown
  const Session session;
  const Json status = session.request("computer status", {}, {{"name", name}});
  if (status.at("known") == false)
    throw Failure{kFailed, "A test may not shut down a real computer.",
                  name.empty() ? R"(Run the program on a simulated one, as with "clusctl run --as NODE".)"
                               : "There is no simulated computer named " + name + '.'};
  if (reboots)
    session.request("computer reboot", {}, {{"name", status.at("name")}, {"administrator", true}});
  else
    session.request("computer off", {}, {{"name", status.at("name")}, {"graceful", true}, {"administrator", true}});
}

Command power_command() {
  return {.words = "__power",
          .alias = {},
          .arguments = {{"VERB"}, {"WORD", Count::Any}},
          .options = {},
          .summary = "Reboot or shut down the simulated computer of this process",
          .details = {},
          .run = replace_program,
          .hidden = true,
          .carries = true};
}

}  // namespace clusctl
