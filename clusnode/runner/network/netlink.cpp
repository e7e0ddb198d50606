#include "runner/network/netlink.hpp"

#include <arpa/inet.h>
#include <libmnl/libmnl.h>
#include <linux/filter.h>
#include <linux/if.h>
#include <linux/if_arp.h>
#include <linux/neighbour.h>
#include <linux/rtnetlink.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <span>
#include <system_error>

namespace clus::runner::network {
namespace {

// The route metric by which floating addresses are tagged: "clus" in ASCII. It has no other effect, because they add no
// route. Labels would work only for IPv4, and IFA_PROTO has eight bits and needs Linux 5.18.
constexpr std::uint32_t kFloatingMetric = 0x636C7573;

constexpr std::size_t kLongestRequest = 256, kLongestAnswer = 32'768;
constexpr int kDumpAttempts = 100;

using Bytes = std::span<const std::uint8_t>;

[[noreturn]] void throw_netlink(int code) { throw std::system_error(code, std::generic_category(), "netlink"); }

NetlinkSocket open_netlink(unsigned groups) {
  NetlinkSocket socket(mnl_socket_open2(NETLINK_ROUTE, SOCK_CLOEXEC), mnl_socket_close);
  if (!socket || mnl_socket_bind(socket.get(), groups, MNL_SOCKET_AUTOPID) != 0) throw_netlink(errno);
  return socket;
}

template <class T>
T value_of(Bytes bytes) {
  T value{};
  if (bytes.size() >= sizeof value) std::memcpy(&value, bytes.data(), sizeof value);
  return value;
}

Bytes after(Bytes bytes, std::size_t size) {
  return bytes.subspan(std::min<std::size_t>(MNL_ALIGN(size), bytes.size()));
}

Bytes payload_of(const nlmsghdr& message) {
  return {static_cast<const std::uint8_t*>(mnl_nlmsg_get_payload(&message)), mnl_nlmsg_get_payload_len(&message)};
}

// Returns the payload of the first netlink attribute of this type, or an empty span if there is none.
Bytes attribute(Bytes attributes, int type) {
  while (!attributes.empty()) {
    const auto* const first = reinterpret_cast<const nlattr*>(attributes.data());
    if (!mnl_attr_ok(first, static_cast<int>(attributes.size()))) break;
    if (mnl_attr_get_type(first) == type) return after(attributes.first(first->nla_len), sizeof *first);
    attributes = after(attributes, first->nla_len);
  }
  return {};
}

std::optional<Ip> ip_of(Bytes bytes) {
  Ip address{{.v6 = bytes.size() == 16}};
  if (bytes.size() != address.size()) return std::nullopt;
  std::ranges::copy(bytes, address.bytes.begin());
  return address;
}

bool is_ip(int family) { return family == AF_INET || family == AF_INET6; }

void read_link(const nlmsghdr& message, std::vector<Link>& links) {
  const auto header = value_of<ifinfomsg>(payload_of(message));
  const Bytes attributes = after(payload_of(message), sizeof header);
  const Bytes name = attribute(attributes, IFLA_IFNAME), mac = attribute(attributes, IFLA_ADDRESS);
  constexpr unsigned kWorks = IFF_UP | IFF_LOWER_UP | IFF_RUNNING;
  Link link{.index = header.ifi_index,
            .name = std::string(name.begin(), std::ranges::find(name, 0)),
            .is_loopback = (header.ifi_flags & IFF_LOOPBACK) != 0,
            .has_carrier = (header.ifi_flags & kWorks) == kWorks};
  if (header.ifi_type == ARPHRD_ETHER && (header.ifi_flags & IFF_NOARP) == 0) link.mac = value_of<Mac>(mac);
  links.push_back(std::move(link));
}

void read_interface_address(const nlmsghdr& message, std::vector<InterfaceAddress>& addresses) {
  const auto header = value_of<ifaddrmsg>(payload_of(message));
  const Bytes attributes = after(payload_of(message), sizeof header);
  const Bytes local = attribute(attributes, IFA_LOCAL);  // prefer IFA_LOCAL: IFA_ADDRESS may be a peer
  const auto address = ip_of(local.empty() ? attribute(attributes, IFA_ADDRESS) : local);
  if (!address || !is_ip(header.ifa_family)) return;
  const bool is_floating = value_of<std::uint32_t>(attribute(attributes, IFA_RT_PRIORITY)) == kFloatingMetric;
  const bool is_unfit = address->v6 ? (header.ifa_flags & (IFA_F_TEMPORARY | IFA_F_DADFAILED)) != 0
                                    : address->bytes[0] == 169 && address->bytes[1] == 254;
  addresses.push_back({.link = static_cast<int>(header.ifa_index),
                       .address = *address,
                       .prefix = header.ifa_prefixlen,
                       .scope = header.ifa_scope,
                       .is_floating = is_floating,
                       .is_secondary = !address->v6 && (header.ifa_flags & IFA_F_SECONDARY) != 0,
                       .is_own = !is_floating && !is_unfit && header.ifa_scope < RT_SCOPE_LINK});
}

void read_hop(Bytes attributes, std::vector<Ip>& gateways) {
  if (const auto gateway = ip_of(attribute(attributes, RTA_GATEWAY))) gateways.push_back(*gateway);
  const Bytes via = attribute(attributes, RTA_VIA);  // a gateway of the other IP version
  if (via.size() < sizeof(sa_family_t)) return;
  if (const auto gateway = ip_of(via.subspan(sizeof(sa_family_t)))) gateways.push_back(*gateway);
}

void read_route(const nlmsghdr& message, std::vector<Ip>& gateways) {
  if (!is_ip(value_of<rtmsg>(payload_of(message)).rtm_family)) return;
  const Bytes attributes = after(payload_of(message), sizeof(rtmsg));
  read_hop(attributes, gateways);
  for (Bytes hops = attribute(attributes, RTA_MULTIPATH);;) {
    const std::size_t size = value_of<rtnexthop>(hops).rtnh_len;
    if (size < sizeof(rtnexthop) || size > hops.size()) return;
    read_hop(after(hops.first(size), sizeof(rtnexthop)), gateways);
    hops = after(hops, size);
  }
}

void read_neighbour(const nlmsghdr& message, std::vector<Neighbour>& neighbours) {
  const auto header = value_of<ndmsg>(payload_of(message));
  const Bytes attributes = after(payload_of(message), sizeof header);
  const auto address = ip_of(attribute(attributes, NDA_DST));
  constexpr unsigned kResolved = NUD_REACHABLE | NUD_STALE | NUD_DELAY | NUD_PROBE;
  if (!address || !is_ip(header.ndm_family) || (header.ndm_state & (kResolved | NUD_INCOMPLETE | NUD_FAILED)) == 0)
    return;
  const auto ages = value_of<nda_cacheinfo>(attribute(attributes, NDA_CACHEINFO));
  const auto in_ms = [](std::int64_t ticks) {
    return static_cast<std::uint32_t>(std::min<std::int64_t>(ticks * 1'000 / ::sysconf(_SC_CLK_TCK), UINT32_MAX));
  };
  neighbours.push_back({*address, (header.ndm_state & kResolved) != 0, in_ms(ages.ndm_confirmed),
                        in_ms(ages.ndm_updated), header.ndm_ifindex});
}

}  // namespace

const Link* Tables::link(int index) const {
  const auto found = std::ranges::find(links, index, &Link::index);
  return found == links.end() ? nullptr : &*found;
}

Netlink::Netlink() : socket_(open_netlink(0)), request_(kLongestRequest), answer_(kLongestAnswer) {}

nlmsghdr* Netlink::begin(std::uint16_t type, int flags) {
  std::ranges::fill(request_, 0);
  nlmsghdr* const message = mnl_nlmsg_put_header(request_.data());
  message->nlmsg_type = type;
  message->nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);
  message->nlmsg_seq = ++sequence_;
  return message;
}

// Sends the prepared request, and passes each message of the reply to `read`. Returns 0 or the kernel's errno; EINTR
// means that the table changed during a dump.
int Netlink::exchange(const Reader& read) {
  const auto* const request = reinterpret_cast<const nlmsghdr*>(request_.data());
  if (mnl_socket_sendto(socket_.get(), request, request->nlmsg_len) < 0) throw_netlink(errno);
  for (bool is_torn = false;;) {
    int size = static_cast<int>(mnl_socket_recvfrom(socket_.get(), answer_.data(), answer_.size()));
    if (size < 0 && errno != EINTR) throw_netlink(errno);
    for (const auto* message = reinterpret_cast<const nlmsghdr*>(answer_.data());
         size > 0 && mnl_nlmsg_ok(message, size); message = mnl_nlmsg_next(message, &size)) {
      if (message->nlmsg_seq != sequence_) continue;
      is_torn = is_torn || (message->nlmsg_flags & NLM_F_DUMP_INTR) != 0;
      if (message->nlmsg_type == NLMSG_DONE || message->nlmsg_type == NLMSG_ERROR)
        return is_torn ? EINTR : -value_of<int>(payload_of(*message));
      if (read) read(*message);
    }
  }
}

template <class Row>
std::vector<Row> Netlink::dump(std::uint16_t type, std::size_t header_size,
                               void (*read)(const nlmsghdr&, std::vector<Row>&)) {
  for (int attempt = 1;; ++attempt) {
    nlmsghdr* const request = begin(type, NLM_F_DUMP);
    mnl_nlmsg_put_extra_header(request, header_size);
    if (type == RTM_GETLINK) mnl_attr_put_u32(request, IFLA_EXT_MASK, RTEXT_FILTER_SKIP_STATS);
    std::vector<Row> rows;
    const int code = exchange([&](const nlmsghdr& message) { read(message, rows); });
    if (code == 0) return rows;
    if (code != EINTR || attempt == kDumpAttempts) throw_netlink(code);
  }
}

// Returns the links and addresses. Dumps the links first: that dump blocks until the kernel has completed a change that
// it has just announced, so the addresses are current.
Tables Netlink::tables() { return {dump(RTM_GETLINK, sizeof(ifinfomsg), read_link), addresses()}; }

std::vector<InterfaceAddress> Netlink::addresses() {
  return dump(RTM_GETADDR, sizeof(ifaddrmsg), read_interface_address);
}

std::set<Ip> Netlink::gateways() {
  const std::vector<Ip> all = dump(RTM_GETROUTE, sizeof(rtmsg), read_route);
  return {all.begin(), all.end()};
}

std::vector<Neighbour> Netlink::neighbours() {
  std::vector<Neighbour> all = dump(RTM_GETNEIGH, sizeof(ndmsg), read_neighbour);
  std::ranges::sort(all, {}, &Neighbour::confirmed_ago_ms);
  return all;
}

void Netlink::solicit(int link, const Ip& address, const Neighbour* entry) {
  // Avoid NLM_F_REPLACE, which would clear the entry's router flag.
  nlmsghdr* const request = begin(RTM_NEWNEIGH, NLM_F_ACK | (entry ? 0 : NLM_F_CREATE | NLM_F_EXCL));
  auto& header = *static_cast<ndmsg*>(mnl_nlmsg_put_extra_header(request, sizeof(ndmsg)));
  header.ndm_family = address.v6 ? AF_INET6 : AF_INET;
  header.ndm_ifindex = link;
  if (entry && entry->is_resolved)
    header.ndm_state = NUD_PROBE;
  else
    header.ndm_flags = NTF_USE;
  mnl_attr_put(request, NDA_DST, address.size(), address.bytes.data());
  // Send the request. Ignore any error, as when the neighbour entry is permanent or has just changed.
  exchange({});
}

nlmsghdr* Netlink::begin(std::uint16_t type, int flags, const InterfaceAddress& floating) {
  nlmsghdr* const request = begin(type, NLM_F_ACK | flags);
  *static_cast<ifaddrmsg*>(mnl_nlmsg_put_extra_header(request, sizeof(ifaddrmsg))) = {
      .ifa_family = static_cast<std::uint8_t>(floating.address.v6 ? AF_INET6 : AF_INET),
      .ifa_prefixlen = floating.prefix,
      .ifa_flags = 0,
      .ifa_scope = floating.scope,
      .ifa_index = static_cast<std::uint32_t>(floating.link)};
  mnl_attr_put(request, IFA_LOCAL, floating.address.size(), floating.address.bytes.data());
  mnl_attr_put(request, IFA_ADDRESS, floating.address.size(), floating.address.bytes.data());
  return request;
}

void Netlink::set(int flags, const InterfaceAddress& floating, std::uint32_t lifetime_s) {
  nlmsghdr* const request = begin(RTM_NEWADDR, flags, floating);
  const bool v6 = floating.address.v6;
  // Keep the machine's outgoing connections off the floating address. IPv4 avoids secondary addresses anyway, and IPv6
  // avoids deprecated ones, whose preferred lifetime is 0.
  const ifa_cacheinfo times{.ifa_prefered = v6 ? 0 : lifetime_s, .ifa_valid = lifetime_s, .cstamp = 0, .tstamp = 0};
  mnl_attr_put(request, IFA_CACHEINFO, sizeof times, &times);
  mnl_attr_put_u32(request, IFA_FLAGS, IFA_F_NOPREFIXROUTE | (v6 ? IFA_F_NODAD : 0));
  mnl_attr_put_u32(request, IFA_RT_PRIORITY, kFloatingMetric);
  if (const int code = exchange({})) throw_netlink(code);
}

void Netlink::add(const InterfaceAddress& floating, std::uint32_t lifetime_s) {
  set(NLM_F_CREATE | NLM_F_EXCL, floating, lifetime_s);
}

void Netlink::prolong(const InterfaceAddress& floating, std::uint32_t lifetime_s) {
  set(NLM_F_REPLACE, floating, lifetime_s);
}

void Netlink::remove_all_floating() {
  for (const InterfaceAddress& one : addresses())
    if (one.is_floating) remove(one);
}

void Netlink::remove(const InterfaceAddress& floating) {
  begin(RTM_DELADDR, 0, floating);
  const int code = exchange({});
  if (code != 0 && code != EADDRNOTAVAIL && code != ENODEV && code != ENXIO) throw_netlink(code);
}

LinkNews::LinkNews() : socket_(open_netlink(RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR)) {
  // Build a socket filter that drops RTM_NEWADDR for floating addresses, or each lifetime extension would cause a
  // wakeup.
  constexpr auto kFindAttribute = static_cast<std::uint32_t>(SKF_AD_OFF + SKF_AD_NLATTR);
  std::array<sock_filter, 11> steps{{{BPF_LD | BPF_H | BPF_ABS, 0, 0, offsetof(nlmsghdr, nlmsg_type)},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 0, 8, htons(RTM_NEWADDR)},
                                     {BPF_LD | BPF_IMM, 0, 0, sizeof(nlmsghdr) + sizeof(ifaddrmsg)},
                                     {BPF_LDX | BPF_IMM, 0, 0, IFA_RT_PRIORITY},
                                     {BPF_LD | BPF_W | BPF_ABS, 0, 0, kFindAttribute},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 4, 0, 0},
                                     {BPF_MISC | BPF_TAX, 0, 0, 0},
                                     {BPF_LD | BPF_W | BPF_IND, 0, 0, sizeof(nlattr)},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, htonl(kFloatingMetric)},
                                     {BPF_RET | BPF_K, 0, 0, 0},
                                     {BPF_RET | BPF_K, 0, 0, UINT32_MAX}}};
  const sock_fprog filter{steps.size(), steps.data()};
  if (::setsockopt(descriptor(), SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) != 0) throw_netlink(errno);
}

int LinkNews::descriptor() const { return mnl_socket_get_fd(socket_.get()); }

bool LinkNews::take(const std::function<bool(int link)>& matters) {
  static_assert(offsetof(ifaddrmsg, ifa_index) == offsetof(ifinfomsg, ifi_index));
  struct {
    nlmsghdr message;
    ifaddrmsg subject;
  } start{};
  for (bool does_matter = false;;) {
    // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): MSG_DONTWAIT does not block
    if (::recv(descriptor(), &start, sizeof start, MSG_DONTWAIT) >= 0)
      does_matter = does_matter || matters(static_cast<int>(start.subject.ifa_index));
    else if (errno == ENOBUFS)  // the socket overflowed, so notifications were lost
      does_matter = true;
    else
      return does_matter;
  }
}

}  // namespace clus::runner::network
