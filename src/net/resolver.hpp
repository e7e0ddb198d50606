#pragma once
// Resolves host names with a deadline. The system's resolver has none, and can stall when a network failure makes
// the name server unreachable.
#include "net/transport.hpp"

#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <vector>

namespace clus::net {

// Returns a host's IP addresses, followed by its fallback addresses. The lookup runs on a thread that may outlast the
// call. If the lookup fails or takes half of the remaining time, the last known addresses are used.
std::vector<boost::asio::ip::address> resolve(const std::string& host, std::chrono::steady_clock::time_point deadline,
                                              error_code& error);

// Makes resolve() list `address` first among the addresses that the host name resolves to. Fallback addresses stay
// last.
void prefer(const std::string& host, const boost::asio::ip::address& address);

bool has_fallbacks(const std::string& host);

}  // namespace clus::net
