#include "http/local_peer.hpp"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>

namespace clus::net {
namespace {

// Asks the kernel for the TCP socket with local address `own` and remote address `other`. If there is none, the result
// may be a socket that listens on `own`. See sock_diag(7).
std::optional<inet_diag_msg> find_socket(const sockaddr_in& own, const sockaddr_in& other) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 wanted;
  } request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.wanted.sdiag_family = AF_INET;
  request.wanted.sdiag_protocol = IPPROTO_TCP;
  request.wanted.id = {.idiag_sport = own.sin_port,
                       .idiag_dport = other.sin_port,
                       .idiag_src = {own.sin_addr.s_addr},
                       .idiag_dst = {other.sin_addr.s_addr},
                       .idiag_if = 0,
                       .idiag_cookie = {INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE}};
  struct {
    nlmsghdr header;
    inet_diag_msg found;
  } answer{};

  const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG);
  if (kernel < 0) return std::nullopt;
  sockaddr_nl sender{};
  socklen_t size = sizeof sender;
  const bool is_answered =
      ::send(kernel, &request, sizeof request, 0) == sizeof request &&
      ::recvfrom(kernel, &answer, sizeof answer, 0, reinterpret_cast<sockaddr*>(&sender), &size) == sizeof answer;
  ::close(kernel);
  if (!is_answered || sender.nl_pid != 0 || answer.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
  return answer.found;
}

}  // namespace

std::vector<std::uint32_t> groups_of_client(int socket) {
  socklen_t size = 0;
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERGROUPS, nullptr, &size) == 0 || errno != ERANGE) return {};
  std::vector<std::uint32_t> groups(size / sizeof(gid_t));
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERGROUPS, groups.data(), &size) != 0) return {};
  return groups;
}

std::optional<std::uint32_t> owner_of_client(int socket) {
  sockaddr_in server{}, client{};
  socklen_t server_size = sizeof server, client_size = sizeof client;
  if (::getsockname(socket, reinterpret_cast<sockaddr*>(&server), &server_size) != 0 ||
      ::getpeername(socket, reinterpret_cast<sockaddr*>(&client), &client_size) != 0 || client.sin_family != AF_INET ||
      ntohl(client.sin_addr.s_addr) >> IN_CLASSA_NSHIFT != IN_LOOPBACKNET)
    return std::nullopt;
  const auto found = find_socket(client, server);
  // Ignore a socket that its process has closed. That socket has no inode, and the kernel reports root as the owner.
  if (!found || found->idiag_state != TCP_ESTABLISHED || found->idiag_inode == 0) return std::nullopt;
  return found->idiag_uid;
}

}  // namespace clus::net
