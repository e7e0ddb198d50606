#pragma once
// Diagnoses why this machine's etcd member does not run, and suggests a remedy.
#include <optional>
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

struct EtcdFailure {
  std::string cause{};     // summary of the failure, identical for each restart attempt
  std::string evidence{};  // the error message of etcd or the system
  std::string remedy{};
  bool shows_with_leader = false;  // etcd fails only on contact with a leader, so running without one proves nothing
  bool needs_long_run = false;     // etcd may exit again after many seconds, so a short run proves nothing

  std::string text() const;
};

// Returns the known failure that matches etcd's last error message, if any.
std::optional<EtcdFailure> diagnose(const std::string& last_words, const Files& files, const Settings& settings);

// Returns the diagnosis for an etcd that keeps exiting. `ending` describes the last exit, with etcd's last message.
EtcdFailure crash_loop(const std::string& ending, const Files& files, const Settings& settings);
EtcdFailure missing_data(const Files& files, const Settings& settings);

// Writes why etcd is not running to a file, for other processes. An empty `text` removes the file. Never throws.
void publish_trouble(const Files& files, const std::string& text);
// Returns the published reason why etcd is not running, or an empty string; never throws.
std::string member_trouble(const Files& files);

}  // namespace clus::node
