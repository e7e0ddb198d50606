#include "net/module/winsock.hpp"

#if defined(_WIN32)

#include <boost/asio/detail/socket_types.hpp>
#include <boost/asio/detail/winsock_init.hpp>

// Asio starts Winsock from a global object, unless this one is made before it.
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
  return ::WSAStartup(MAKEWORD(2, 2), &data);  // it only counts when it is called again
}

}  // namespace clus::net

#endif
