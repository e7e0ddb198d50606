#pragma once
// Resource DLLs for the clusters of a state folder: the commands "dll", and what "run --resource-dll" needs of them.
#include <memory>
#include <string>
#include <vector>

#include "command.hpp"

namespace clusctl {

// Hosts the DLLs for as long as it lives. Without any it does nothing. Its functions throw a Failure or a WrongUsage.
class HostedDlls {
 public:
  // Takes words of the form TYPE=FILE. A type that a program registers from now on is run by its DLL.
  HostedDlls(const Call& call, const std::vector<std::string>& mappings);
  ~HostedDlls();

  // Registers the types in the clusters that lack them.
  void register_types() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

std::vector<Command> dll_commands();

}  // namespace clusctl
