#pragma once
// What its log says of a daemon or a runner that does not run. A log that cannot be read says nothing.
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

std::string log_text(const Path& log);

// Returns the last error that the log has gained since it was `before`.
std::string new_error(const Path& log, const std::string& before);

// Returns the last error since a daemon has last started or ended in order.
std::string last_words(const Files& files);

}  // namespace clus::node
