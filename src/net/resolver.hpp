#pragma once
// Looks up host names with a deadline, which the system's resolver lacks. A machine that is cut off loses its name server, too.
#include "net/transport.hpp"

#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <vector>

namespace clus::net {

// A name is looked up in a thread, which may outlast the call. When that takes half of the time that is left, or fails, the last
// addresses that were found for the name count. The host's fallbacks follow them.
std::vector<boost::asio::ip::address> resolve(const std::string& host, std::chrono::steady_clock::time_point deadline,
                                              error_code& error);

// Puts this address first in what resolve() returns for the name from now on.
void prefer(const std::string& host, const boost::asio::ip::address& address);

bool has_fallbacks(const std::string& host);

}  // namespace clus::net
