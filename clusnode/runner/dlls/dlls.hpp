#pragma once
// The resource DLLs of a machine. Their supervisor is started when the cluster first has one. For the main thread.
//
// A resource is open on its owner also while it is offline, so that its DLL answers control codes. Only a driver brings
// it online, under its lock.
#include <filesystem>
#include <memory>
#include <string>

#include "model/hosting/assignments.hpp"
#include "runner/driver.hpp"
#include "runner/grant.hpp"

namespace clus::runner {

struct DllFiles {
  std::filesystem::path permissions, logs;
  std::filesystem::path configuration;  // by which the hosts find the site
};

class Dlls {
 public:
  Dlls(model::Context context, std::string machine, DllFiles files);
  ~Dlls();

  // Makes the types that root's file lists real in the machine's cluster, and registers those that it lacks.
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
