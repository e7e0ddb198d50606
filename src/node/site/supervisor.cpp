#include "node/site/supervisor.hpp"

#include <utility>

#include "base/log.hpp"

namespace clus::node {

void Supervisor::look() {
  try {
    if (!member_) member_.emplace(prepare_member(files_, settings_, keys_));
    member_->require_running();
  } catch (const std::exception& e) {
    member_.reset();
    if (std::exchange(told_, e.what()) != e.what()) log::error(told_);
  }
}

int run_member(const Files& files, const Settings& settings, const net::SiteKeys& keys) {
  become(prepare_member(files, settings, keys));
}

}  // namespace clus::node
