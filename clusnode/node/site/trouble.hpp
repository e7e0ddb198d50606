#pragma once
// Why the etcd member of this machine does not run, and what to do about it.
#include <optional>
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

struct Trouble {
  std::string cause{};     // the same at each attempt
  std::string evidence{};  // what etcd or the system has said
  std::string remedy{};
  bool shows_with_leader = false;  // a member that hears no leader seems well
  bool needs_long_run = false;     // the member may end again after many seconds

  std::string text() const;
};

// Returns the trouble that these last words stand for, if they are known.
std::optional<Trouble> diagnose(const std::string& last_words, const Files& files, const Settings& settings);

// `ending`: how the last run has ended, with its last words.
Trouble crash_loop(const std::string& ending, const Files& files, const Settings& settings);
Trouble missing_data(const Files& files, const Settings& settings);

// The process that runs the member tells the others by a file. An empty text takes it back. Neither function throws.
void publish_trouble(const Files& files, const std::string& text);
std::string member_trouble(const Files& files);  // empty: none

}  // namespace clus::node
