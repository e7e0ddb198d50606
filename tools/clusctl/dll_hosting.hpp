#pragma once
// Resource DLLs for the clusters of a state folder: the commands "dll", and what "run --resource-dll" needs of them.
#include <optional>
#include <string>
#include <vector>

#include "command.hpp"
#include "session.hpp"

namespace clusctl {

// Hosts the DLLs for as long as it lives. Without any it does nothing. Its functions throw a Failure or a WrongUsage.
class HostedDlls {
 public:
  // Takes words of the form TYPE=FILE. A type that a program registers from now on is run by its DLL.
  HostedDlls(const Call& call, const std::vector<std::string>& mappings);

  // Registers the types in the clusters that lack them.
  void register_types() const;

 private:
  std::optional<Session> session_;
};

std::vector<Command> dll_commands();

}  // namespace clusctl
