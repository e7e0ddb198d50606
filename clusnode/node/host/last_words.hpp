#pragma once
// Extracts from a log file why the daemon or the runner is not running. An unreadable log counts as empty.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

std::string log_text(const Path& log);

// Returns the last error message that was added to the log since its text was `before`, or an empty string.
std::string new_error(const Path& log, const std::string& before);

// Returns the last error that was logged since the daemon last started or exited cleanly, or an empty string.
std::string last_words(const Files& files);

}  // namespace clus::node
