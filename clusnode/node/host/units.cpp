#include "node/host/units.hpp"

#include <unistd.h>

#include "node/refusal.hpp"
#include "runner/processes/bus.hpp"

namespace clus::node {

bool has_unit(const Files& files, const char* unit) {
  return files.root == Files().root && runner::processes::has_systemd() && systemd_does({"cat", unit}, -1);
}

bool systemd_does(Command arguments, int output) {
  arguments.insert(arguments.begin(), {"systemctl", "--quiet"});
  return succeeds_as_caller(arguments, output);
}

void tell_systemd(const std::string& verb, const Command& units) {
  Command arguments = units;
  arguments.insert(arguments.begin(), verb);
  if (!systemd_does(arguments, STDERR_FILENO)) throw Refusal("systemd cannot " + verb + " " + units.front() + ".");
}

}  // namespace clus::node
