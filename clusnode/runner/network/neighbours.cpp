#include "runner/network/neighbours.hpp"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <span>
#include <vector>

#include "base/format.hpp"
#include "runner/network/lifetime.hpp"

namespace clus::runner::network {
namespace {

constexpr int kProbes = 4;
constexpr Millis kProbeGap_ms = 50;

constexpr std::size_t kArpSenderAt = 14;
constexpr std::size_t kNextHeaderAt = 6, kSourceAt = 8, kIcmpAt = 40, kChecksumAt = 42, kTargetAt = 48;
constexpr std::uint8_t kSolicitation = 135, kAdvertisement = 136, kOverrides = 0x20, kTargetMacOption = 2;
constexpr Ip kAllNodes{true, {0xFF, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}};

struct Frame {
  Mac to{};
  std::vector<std::uint8_t> bytes{};  // the payload, without the Ethernet header

  void put(std::span<const std::uint8_t> more) {
    for (const std::uint8_t byte : more) bytes.push_back(byte);
  }
  void put(const Ip& address) { put(std::span(address.bytes).first(address.size())); }
};

Frame arp_request(const Mac& mac, const Ip& sender, const Ip& target) {
  Frame frame{{0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF},
              {0, 1, 8, 0, 6, 4, 0, 1}};  // ARP header: Ethernet, IPv4, address sizes, request
  frame.put(mac);
  frame.put(sender);
  frame.put(Mac{});
  frame.put(target);
  return frame;
}

Frame icmp_to_group(const Ip& source, const Ip& group, const std::vector<std::uint8_t>& message) {
  const auto size = static_cast<std::uint8_t>(message.size());
  Frame frame{{0x33, 0x33, group.bytes[12], group.bytes[13], group.bytes[14], group.bytes[15]},
              {0x60, 0, 0, 0, 0, size, IPPROTO_ICMPV6, 255}};
  frame.put(source);
  frame.put(group);
  frame.put(message);
  std::uint32_t sum = std::uint32_t{size} + IPPROTO_ICMPV6;
  for (std::size_t at = kSourceAt; at < frame.bytes.size(); at += 2)
    sum += frame.bytes[at] * 256U + frame.bytes[at + 1];
  while (sum > 0xFFFF) sum = (sum & 0xFFFF) + (sum >> 16);
  frame.bytes[kChecksumAt] = static_cast<std::uint8_t>(~sum >> 8);
  frame.bytes[kChecksumAt + 1] = static_cast<std::uint8_t>(~sum);
  return frame;
}

// Builds an ARP probe or neighbour solicitation for the address. Its sender IP address is unspecified, so that no host
// updates its cache.
Frame question_for(const Mac& mac, const Ip& address) {
  if (!address.v6) return arp_request(mac, Ip{}, address);
  const auto& bytes = address.bytes;
  const Ip solicited{{true, {0xFF, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xFF, bytes[13], bytes[14], bytes[15]}}};
  Frame message{.bytes = {kSolicitation, 0, 0, 0, 0, 0, 0, 0}};
  message.put(address);
  return icmp_to_group(Ip{{.v6 = true}}, solicited, message.bytes);
}

Frame announcement_of(const Mac& mac, const Ip& address) {
  if (!address.v6) return arp_request(mac, address, address);
  Frame message{.bytes = {kAdvertisement, 0, 0, 0, kOverrides, 0, 0, 0}};
  message.put(address);
  message.put(std::array<std::uint8_t, 2>{kTargetMacOption, 1});
  message.put(mac);
  return icmp_to_group(address, kAllNodes, message.bytes);
}

sockaddr_ll station(const Link& link, const Ip& address, const Mac& mac = {}) {
  sockaddr_ll result{};
  result.sll_family = AF_PACKET;
  result.sll_protocol = htons(address.v6 ? ETH_P_IPV6 : ETH_P_ARP);
  result.sll_ifindex = link.index;
  result.sll_halen = ETH_ALEN;
  std::ranges::copy(mac, result.sll_addr);
  return result;
}

// Opens a packet socket, which receives nothing until it is bound.
Descriptor open_packet_socket() {
  return Descriptor(checked(::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), "packet socket"));
}

ssize_t send_frame(const Descriptor& socket, const Link& link, const Ip& address, const Frame& frame) {
  const sockaddr_ll to = station(link, address, frame.to);
  return ::sendto(*socket, frame.bytes.data(), frame.bytes.size(), 0, reinterpret_cast<const sockaddr*>(&to),
                  sizeof to);
}

// Binds the socket to the link, with a filter that passes only packets whose sender claims the address. Other traffic
// could otherwise fill the socket's buffer.
void listen_for_claims(const Descriptor& socket, const Link& link, const Ip& address) {
  std::vector<sock_filter> steps;
  const auto require = [&](std::uint16_t width, std::size_t at, std::uint32_t value) {
    steps.push_back({static_cast<std::uint16_t>(BPF_LD | BPF_ABS | width), 0, 0, static_cast<std::uint32_t>(at)});
    steps.push_back({BPF_JMP | BPF_JEQ | BPF_K, 1, 0, value});
    steps.push_back({BPF_RET | BPF_K, 0, 0, 0});
  };
  if (address.v6) {
    require(BPF_B, kNextHeaderAt, IPPROTO_ICMPV6);
    require(BPF_B, kIcmpAt, kAdvertisement);
  }
  for (std::size_t at = 0; at < address.size(); ++at)
    require(BPF_B, (address.v6 ? kTargetAt : kArpSenderAt) + at, address.bytes[at]);
  steps.push_back({BPF_RET | BPF_K, 0, 0, UINT32_MAX});
  const sock_fprog filter{static_cast<std::uint16_t>(steps.size()), steps.data()};
  checked(::setsockopt(*socket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), "packet filter");
  const sockaddr_ll self = station(link, address);
  checked(::bind(*socket, reinterpret_cast<const sockaddr*>(&self), sizeof self), "bind");
}

std::optional<Mac> await_claim(const Descriptor& socket, const std::set<Mac>& own, Millis until_ms) {
  for (;;) {
    const Millis rest_ms = std::max<Millis>(until_ms - boot_time_ms(), 0);
    pollfd waiting{*socket, POLLIN, 0};
    ::poll(&waiting, 1, static_cast<int>(rest_ms));
    sockaddr_ll from{};
    socklen_t size = sizeof from;
    char ignored = 0;
    if (::recvfrom(*socket, &ignored, 1, 0, reinterpret_cast<sockaddr*>(&from), &size) >= 0) {
      Mac sender{};
      std::copy_n(from.sll_addr, sender.size(), sender.begin());
      // Ignore this machine's own frames, and those of VLANs that it has not configured, which arrive as
      // PACKET_OTHERHOST.
      if (!own.contains(sender) && from.sll_pkttype != PACKET_OTHERHOST) return sender;
    }
    if (rest_ms == 0) return std::nullopt;
  }
}

}  // namespace

std::string mac_text(const Mac& mac) { return to_hex(bytes_in(mac), ":"); }

std::optional<Mac> probe(const Link& link, const Ip& address, const std::stop_token& token, std::set<Mac> ignored) {
  if (!link.mac) return std::nullopt;
  ignored.insert(*link.mac);
  const Descriptor socket = open_packet_socket();
  listen_for_claims(socket, link, address);
  const Frame question = question_for(*link.mac, address);
  for (int sent = 0; sent < kProbes && !token.stop_requested(); ++sent) {
    if (const ssize_t size = send_frame(socket, link, address, question); errno != ENOBUFS) checked(size, "probe");
    if (const auto other = await_claim(socket, ignored, boot_time_ms() + kProbeGap_ms)) return other;
  }
  return std::nullopt;
}

Announcer::Announcer() : socket_(open_packet_socket()) {}

void Announcer::announce(const Link& link, const Ip& address) const {
  if (link.mac) send_frame(socket_, link, address, announcement_of(*link.mac, address));
}

}  // namespace clus::runner::network
