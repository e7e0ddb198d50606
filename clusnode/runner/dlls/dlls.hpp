#pragma once
// Runs a machine's resource DLLs. Their supervisor starts when the cluster first has a DLL type. Use this class only
// from the main thread.
//
// A resource is open on its owner even while it is offline, so that its DLL can answer control codes. Only a driver
// brings the resource online, under its lock.
#include <filesystem>
#include <memory>
#include <string>

#include "model/hosting/assignments.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner {

struct DllFiles {
  std::filesystem::path permissions, logs;
  std::filesystem::path configuration;  // the configuration file by which resource hosts find the site
};

class Dlls {
 public:
  Dlls(model::Context context, std::string machine, DllFiles files);
  ~Dlls();

  // Starts the DLL supervisor once the cluster needs it. Switches the resource types of the allowlist (`listed`) to
  // their DLLs, registering any type that the cluster lacks.
  void follow(const model::Assignments& assignments, const std::vector<DllGrant>& listed);

  std::unique_ptr<Driver> drive(const DllGrant& grant, Voice voice);

 private:
  struct Running;
  Running& running();

  const model::Context context_;
  const std::string machine_;
  const DllFiles files_;
  std::unique_ptr<Running> running_;
};

}  // namespace clus::runner
