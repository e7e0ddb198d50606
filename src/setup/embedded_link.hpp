#pragma once
// The link to simulated nodes, which agree to every question. Each delayed answer, retry and timeout of the call is a
// Boost.Asio timer, so all nodes join at the same time, on the caller's thread.
#include <memory>

#include "setup/node_link.hpp"

namespace clus::setup {

std::unique_ptr<WaitingLink> make_embedded_link();

}  // namespace clus::setup
