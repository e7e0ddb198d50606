#include "node/metrics/listening.hpp"

#include <unistd.h>

#include "base/ip_address.hpp"
#include "node/commands/steps.hpp"
#include "node/host/settings.hpp"
#include "node/site/etcd_admin.hpp"
#include "runner/permissions/json_file.hpp"

namespace clus::node {
namespace {

Path metrics_file(const Files& files) { return files.configuration().parent_path() / "metrics.json"; }

void prepare_metrics_folder(const Files& files) {
  const Path folder = metrics_file(files).parent_path();
  if (!exists(folder)) make_folder(folder, 0755);
  if (::access(folder.c_str(), W_OK) != 0) throw Refusal("Run this command as root.");
}

void store_metrics_address(const Files& files, const std::string& address) {
  if (address.empty())
    remove(metrics_file(files));
  else
    write_file(metrics_file(files), nlohmann::json{{"listen", address}}.dump() + '\n', 0644);
}

// Waits until the daemon has read the new address. Returns why it cannot listen there, or an empty string on success.
std::string await_metrics(const Files& files, const std::string& address) {
  nlohmann::json state;
  insist("the daemon has read " + metrics_file(files).string(), std::chrono::seconds(15), [&] {
    state = ask_json({.socket = files.socket()}, kMetricsStateTarget);
    if (state.value("listen", "") != address) throw Refusal("It has not yet.");
  });
  return state.value("error", "");
}

std::string usable_metrics_address(const Files& files) {
  try {
    return wanted_metrics_address(files);
  } catch (const Refusal&) {
    return {};
  }
}

void change_metrics_address(const Files& files, const std::string& address, bool is_served) {
  prepare_metrics_folder(files);
  if (!address.empty()) metrics_endpoint(files, address);
  const std::string before = usable_metrics_address(files);
  store_metrics_address(files, address);
  if (!is_served || address.empty() || address == before) return;
  try {
    if (const std::string error = await_metrics(files, address); !error.empty()) throw Refusal(error);
  } catch (const Refusal& refusal) {
    store_metrics_address(files, before);
    throw Refusal(std::string(refusal.what()) + " The setting is not changed.");
  }
}

}  // namespace

config::Endpoint metrics_endpoint(const Files& files, const std::string& text) {
  const auto endpoint = config::parse_endpoint(text);
  const bool has_port = endpoint && endpoint->host != text && !text.ends_with(']');
  if (!has_port || !parse_ip(endpoint->host))
    throw Refusal('"' + text + "\" is not a numeric address with a port, such as 10.0.0.1:9182 or [::]:9182.");
  const Machine self = find_settings(files).value_or(Settings()).self;
  if (endpoint->port >= self.port && endpoint->port <= self.peer_port())
    throw Refusal("The ports " + std::to_string(self.port) + " to " + std::to_string(self.peer_port()) +
                  " belong to the site. Choose another, such as 9182.");
  return *endpoint;
}

std::string wanted_metrics_address(const Files& files) {
  const auto text = read_file(metrics_file(files));
  try {
    return text ? must(runner::parse_json_file(*text)).at("listen").get<std::string>() : std::string();
  } catch (const std::exception&) {
    throw Refusal(metrics_file(files).string() +
                  " is damaged. \"clusnode metrics --listen\" or \"--off\" replaces it.");
  }
}

void configure_metrics(const Files& files, const std::optional<std::string>& address) {
  const bool is_served = exists(files.socket()) && ProcessLock::holder(files.daemon_lock());
  if (address) change_metrics_address(files, *address, is_served);
  const std::string wanted = wanted_metrics_address(files);
  if (const std::string error = is_served ? await_metrics(files, wanted) : ""; !error.empty())
    throw Refusal(error + " The daemon keeps trying. \"clusnode metrics --off\" ends that.");
  if (wanted.empty()) return say("Metrics are off.");
  say("Metrics are at http://" + wanted + "/metrics" + (is_served ? "" : " once the daemon runs") +
      ", without authentication.");
}

}  // namespace clus::node
