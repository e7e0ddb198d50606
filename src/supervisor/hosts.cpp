#include "supervisor/hosts.hpp"

namespace clus::supervisor {

Result<std::shared_ptr<Process>> Hosts::find(failover::NodeNumber node, const std::string& node_name,
                                             const std::string& type, bool is_separate) {
  auto launch = dispatcher_.settings.launch(type);
  if (!launch) return launch.error();
  const auto known = shared_.find({node, launch->file});
  if (!is_separate && known != shared_.end() && !known->second->end()) return known->second;
  launch->node = node_name;
  auto process = std::make_shared<Process>(Process{node, launch->file, is_separate});
  auto started = host::Host::start(*launch, listener_of(process, node_name));
  if (!started) return started.error();
  process->host = *std::move(started);
  if (!is_separate) shared_[{node, launch->file}] = process;
  std::erase_if(started_, [](const auto& each) { return each.expired(); });
  started_.push_back(process);
  return process;
}

// Returns callbacks that log a resource host's output, and forward its failures and exit to the supervisor's thread.
// They hold the Process weakly, so that it is never destroyed by its own thread. No Process outlives `this`.
host::Listener Hosts::listener_of(const std::weak_ptr<Process>& weak, const std::string& node_name) {
  const auto failed = [this, weak](const std::string& id, const host::Answer& answer) {
    dispatcher_.post([this, weak, id, answer] {
      if (const auto process = weak.lock()) listener_.failed(*process, id, answer);
    });
  };
  const auto logged = [&dispatcher = dispatcher_, node_name](const host::Line& line) {
    const std::string text = node_name + ": " + line.text;
    if (!line.rule.empty()) return dispatcher.post([&dispatcher, text] { dispatcher.warn(text); });
    if (line.level == log::Level::Debug) return log::debug(text);
    if (line.level == log::Level::Info) return log::info(text);
    (line.level == log::Level::Warning ? log::warning : log::error)(text);
  };
  const auto ended = [this, weak, node_name](const std::string& why) {
    dispatcher_.post([this, &dispatcher = dispatcher_, weak, node_name, why] {
      dispatcher.warn(node_name + ": " + why);
      if (!weak.expired()) listener_.ended();
    });
  };
  return {failed, logged, ended};
}

bool Hosts::is_wanted(const Process& process, const std::string& type) {
  const auto launch = dispatcher_.settings.launch(type);
  if (launch && launch->file == process.file) return true;
  shared_.erase({process.node, process.file});
  return false;
}

bool Hosts::end_unused(const std::string& file) {
  const auto is_unused = [&](const auto& each) { return each.first.second == file && each.second.use_count() == 1; };
  return std::erase_if(shared_, is_unused) != 0;
}

void Hosts::kill(failover::NodeNumber node) {
  for (const auto& process : all()) {
    if (process->node != node || process->end()) continue;
    process->host->kill();
    process->is_killed = true;
  }
}

void Hosts::let_go(failover::NodeNumber node) {
  std::erase_if(shared_, [&](const auto& each) { return each.first.first == node; });
}

std::vector<std::shared_ptr<Process>> Hosts::all() {
  std::vector<std::shared_ptr<Process>> found;
  for (const auto& each : started_)
    if (auto process = each.lock()) found.push_back(std::move(process));
  return found;
}

}  // namespace clus::supervisor
