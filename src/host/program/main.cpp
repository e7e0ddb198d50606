// clushost: loads one resource DLL, and calls it as the parent process requests. See host/host.hpp.
#include <cstdio>
#include <cstdlib>

#include "host/program/callbacks.hpp"
#include "host/program/dll.hpp"
#include "host/program/server.hpp"
#include "host/program/system.hpp"
#include "program_version.h"

int main(int count, char** words) {
  using namespace clus::host;
  const std::string_view option = count > 1 ? words[1] : "";
  if (count == 2 && option == "--version") return std::printf("clushost %s\n", clus_version_text()) < 0;
  if (count != 3 || option != "--channel") {
    const bool is_asked = count == 2 && option == "--help";
    std::fputs(
        "clushost runs a resource DLL for clusctl or clusnode, which start it themselves. Try:\n"
        "  clusctl run --resource-dll \"My Type=my.dll\" --node N1,N2 -- TEST\n",
        is_asked ? stdout : stderr);
    return is_asked ? 0 : 64;
  }

  Channel channel(system::prepare(static_cast<std::intptr_t>(std::atoll(words[2]))));
  Frames frames;
  std::optional<Greeting> greeting;
  while (!greeting && !frames.is_broken()) {
    const auto bytes = channel.receive(-1);
    if (!bytes) return 1;
    frames.add(*bytes);
    greeting = frames.take<Greeting>();
  }
  if (!greeting || greeting->version != kWireVersion) {
    std::fputs("clushost: the program that started it has a different version. Install both from one package.\n",
               stderr);
    return 1;
  }
  for (const std::string& variable : greeting->environment) {
    const std::size_t sign = variable.find('=');
    if (sign != std::string::npos) system::set_variable(variable.substr(0, sign), variable.substr(sign + 1));
  }

  Server server(channel, std::move(frames));
  Dll dll(greeting->file, greeting->cluster);
  callbacks::lead_to(server);
  server.serve([&](const Call& call) { return dll.call(call); }, greeting->deadlock_ms);
}
