#include "net/module/winsock.hpp"

#if defined(_WIN32)

#include <boost/asio/detail/socket_types.hpp>
#include <boost/asio/detail/winsock_init.hpp>

// Stop Asio from starting Winsock in a global constructor. The object below must be constructed before Asio's.
#if defined(_MSC_VER)
#pragma warning(disable : 4073)
#pragma init_seg(lib)
static boost::asio::detail::winsock_init<>::manual manual_winsock_init;
#else
__attribute__((init_priority(101))) static boost::asio::detail::winsock_init<>::manual manual_winsock_init;
#endif

namespace clus::net {

int start_sockets() noexcept {
  WSADATA data{};
  return ::WSAStartup(MAKEWORD(2, 2), &data);  // repeated calls only increment a reference count
}

}  // namespace clus::net

#endif
