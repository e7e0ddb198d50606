#include "power_command.hpp"

#include "session.hpp"

namespace clusctl {
namespace {

int shut_own_computer_down(const Call& call) {
  bypass_faults("none");  // this is a call of the program under test
  const std::string verb = call.word(0);
  if (verb != "reboot" && verb != "off")
    throw Failure{kFailed, "A test may not shut down a real computer, and this command is not simulated.",
                  R"(Call "reboot" or "poweroff" directly.)"};
  const Session session;
  const Json status = session.request("computer status");
  if (status.at("known") == false)
    throw Failure{kFailed, "A test may not shut down a real computer.",
                  R"(Run the program on a simulated one, as with "clusctl run --as NODE".)"};
  if (verb == "reboot")
    session.request("computer reboot", {}, {{"name", status.at("name")}, {"administrator", true}});
  else
    session.request("computer off", {}, {{"name", status.at("name")}, {"graceful", true}, {"administrator", true}});
  return kDone;
}

}  // namespace

Command power_command() {
  return {.words = "__power",
          .alias = {},
          .arguments = {{"VERB"}},
          .options = {},
          .summary = "Reboot or shut down the simulated computer of this process",
          .details = {},
          .run = shut_own_computer_down,
          .hidden = true};
}

}  // namespace clusctl
