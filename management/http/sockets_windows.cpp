#include "http/sockets_windows.hpp"

#include <boost/asio/detail/socket_types.hpp>

namespace clus::net {
namespace {

template <class Function>
Function function_of_mswsock(const char* name) {
  static const HMODULE library = ::LoadLibraryExW(L"mswsock.dll", nullptr, LOAD_LIBRARY_SEARCH_SYSTEM32);
  return library ? reinterpret_cast<Function>(reinterpret_cast<void (*)()>(::GetProcAddress(library, name))) : nullptr;
}

}  // namespace

StartedSockets::StartedSockets() {
  WSADATA data{};
  is_started_ = ::WSAStartup(MAKEWORD(2, 2), &data) == 0;
}

StartedSockets::~StartedSockets() {
  if (is_started_) ::WSACleanup();
}

}  // namespace clus::net

// Asio calls AcceptEx and GetAcceptExSockaddrs. These wrappers load them on demand, because importing them would load
// mswsock.dll at every program start.

BOOL WINAPI AcceptEx(SOCKET listening, SOCKET accepted, PVOID buffer, DWORD cb_data, DWORD cb_local, DWORD cb_remote,
                     LPDWORD cb_received, LPOVERLAPPED overlapped) {
  static const auto real = clus::net::function_of_mswsock<LPFN_ACCEPTEX>("AcceptEx");
  if (real) return real(listening, accepted, buffer, cb_data, cb_local, cb_remote, cb_received, overlapped);
  ::WSASetLastError(WSAEOPNOTSUPP);
  return FALSE;
}

// Forwards to mswsock.dll without a null check, because Asio calls this only after AcceptEx has succeeded.
VOID WINAPI GetAcceptExSockaddrs(PVOID buffer, DWORD cb_data, DWORD cb_local, DWORD cb_remote, sockaddr** local,
                                 LPINT local_size, sockaddr** remote, LPINT remote_size) {
  static const auto real = clus::net::function_of_mswsock<LPFN_GETACCEPTEXSOCKADDRS>("GetAcceptExSockaddrs");
  real(buffer, cb_data, cb_local, cb_remote, local, local_size, remote, remote_size);
}
