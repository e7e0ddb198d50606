#include "net/resolver.hpp"

#include <algorithm>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <future>
#include <map>
#include <mutex>
#include <thread>

#include "net/fallbacks.hpp"

namespace clus::net {
namespace {

using Addresses = std::vector<boost::asio::ip::address>;

struct Found {
  std::mutex mutex;
  std::map<std::string, Addresses> by_name, fallbacks;
  std::map<std::string, boost::asio::ip::address> preferred;
};

// Whether any host has fallback addresses, which only clusnode sets. While false, resolving a numeric address skips the
// mutex, which a client program's fork() could leave locked.
constinit std::atomic<bool> has_any_fallbacks{false};

// Returns the process-wide address cache. The cache is never destroyed, because a lookup thread may still run at exit.
Found& found_so_far() {
  static auto* const found = new Found;
  return *found;
}

error_code look_up(const std::string& host) {
  boost::asio::io_context io(1);
  error_code error;
  Addresses addresses;
  for (const auto& entry : boost::asio::ip::tcp::resolver(io).resolve(host, "", error))
    addresses.push_back(entry.endpoint().address());
  const std::lock_guard lock(found_so_far().mutex);
  if (!error) found_so_far().by_name[host] = std::move(addresses);
  return error;
}

Addresses own_addresses(const std::string& host, std::chrono::steady_clock::time_point deadline, error_code& error) {
  if (const auto numeric = boost::asio::ip::make_address(host, error); !error) return {numeric};
  std::packaged_task<error_code()> task([host] { return look_up(host); });
  auto outcome = task.get_future();
  std::thread(std::move(task)).detach();
  const bool has_ended =
      outcome.wait_for((deadline - std::chrono::steady_clock::now()) / 2) == std::future_status::ready;
  const std::lock_guard lock(found_so_far().mutex);
  Addresses addresses = found_so_far().by_name[host];
  error.clear();
  if (addresses.empty()) error = has_ended ? outcome.get() : boost::asio::error::host_not_found_try_again;
  if (const auto known = found_so_far().preferred.find(host); known != found_so_far().preferred.end())
    std::stable_partition(addresses.begin(), addresses.end(), [&](const auto& each) { return each == known->second; });
  return addresses;
}

}  // namespace

Addresses resolve(const std::string& host, std::chrono::steady_clock::time_point deadline, error_code& error) {
  Addresses addresses = own_addresses(host, deadline, error);
  if (!has_any_fallbacks) return addresses;
  const std::lock_guard lock(found_so_far().mutex);
  if (const auto more = found_so_far().fallbacks.find(host); more != found_so_far().fallbacks.end()) {
    for (const auto& each : more->second)
      if (std::ranges::find(addresses, each) == addresses.end()) addresses.push_back(each);
    error.clear();
  }
  return addresses;
}

void set_fallbacks(const Fallbacks& fallbacks) {
  std::map<std::string, Addresses> parsed;
  for (const auto& [host, texts] : fallbacks) {
    for (const std::string& text : texts) {
      error_code error;
      if (const auto address = boost::asio::ip::make_address(text, error); !error) parsed[host].push_back(address);
    }
  }
  const std::lock_guard lock(found_so_far().mutex);
  has_any_fallbacks = !parsed.empty();
  found_so_far().fallbacks = std::move(parsed);
}

bool has_fallbacks(const std::string& host) {
  if (!has_any_fallbacks) return false;
  const std::lock_guard lock(found_so_far().mutex);
  return found_so_far().fallbacks.contains(host);
}

void prefer(const std::string& host, const boost::asio::ip::address& address) {
  const std::lock_guard lock(found_so_far().mutex);
  found_so_far().preferred[host] = address;
}

}  // namespace clus::net
