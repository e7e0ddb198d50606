#pragma once
// Reads and changes the kernel's tables of links, addresses, neighbours and routes. Failures are thrown as
// std::system_error.
#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runner/ip.hpp"

struct mnl_socket;
struct nlmsghdr;

namespace clus::runner::network {

using Mac = std::array<std::uint8_t, 6>;

struct Link {
  int index = 0;
  std::string name{};
  bool is_loopback = false;
  bool has_carrier = false;
  std::optional<Mac> mac{};  // set only for an Ethernet link that uses ARP
};

// An IP address as it is configured on a network interface.
struct InterfaceAddress {
  int link = 0;
  Ip address{};
  std::uint8_t prefix = 0;
  std::uint8_t scope = 0;
  bool is_floating = false;   // a runner has added the address for a cluster resource
  bool is_secondary = false;  // IPv4 only: not the primary address of its subnet
  bool is_own = false;        // the machine's own address: not floating, loopback, link-local or temporary

  Subnet subnet() const { return Subnet::of(address, prefix); }
};

// An entry of the table of ARP or neighbour discovery.
struct Neighbour {
  Ip address{};
  bool is_resolved = false;
  std::uint32_t confirmed_ago_ms = 0;  // time since a reply or a TCP connection confirmed the entry
  std::uint32_t updated_ago_ms = 0;    // time since the entry's state was updated, as by a reply
  int link = 0;
};

struct Tables {
  std::vector<Link> links{};
  std::vector<InterfaceAddress> addresses{};

  const Link* link(int index) const;
};

using NetlinkSocket = std::unique_ptr<mnl_socket, int (*)(mnl_socket*)>;

// A route netlink socket. Use it from one thread at a time. Reading needs no privileges.
class Netlink {
 public:
  Netlink();

  Tables tables();
  std::vector<InterfaceAddress> addresses();
  std::set<Ip> gateways();
  std::vector<Neighbour> neighbours();  // most recently confirmed first; omits permanent entries

  // Makes the kernel send an ARP request or neighbour solicitation now. `entry` is the address's entry in neighbours(),
  // or null. A permanent entry is left alone.
  void solicit(int link, const Ip& address, const Neighbour* entry);

  // Adds a floating address that expires after `lifetime_s`. prolong() resets the lifetime, and also adds a missing
  // address.
  void add(const InterfaceAddress& floating, std::uint32_t lifetime_s);
  void prolong(const InterfaceAddress& floating, std::uint32_t lifetime_s);
  void remove(const InterfaceAddress& floating);  // succeeds if the address is already gone
  void remove_all_floating();

 private:
  using Reader = std::function<void(const nlmsghdr&)>;

  nlmsghdr* begin(std::uint16_t type, int flags);
  nlmsghdr* begin(std::uint16_t type, int flags, const InterfaceAddress& floating);
  void set(int flags, const InterfaceAddress& floating, std::uint32_t lifetime_s);
  int exchange(const Reader& read);
  template <class Row>
  std::vector<Row> dump(std::uint16_t type, std::size_t header_size, void (*read)(const nlmsghdr&, std::vector<Row>&));

  NetlinkSocket socket_;
  std::vector<char> request_, answer_;
  std::uint32_t sequence_ = 0;
};

// Receives the kernel's notifications that a link has changed, lost an address, or gained one that is not floating.
class LinkNews {
 public:
  LinkNews();

  int descriptor() const;  // for poll(); readable while notifications are pending

  // Consumes all pending notifications without blocking. Returns whether any concerned a link for which `matters` is
  // true, or some were lost.
  bool take(const std::function<bool(int link)>& matters);

 private:
  NetlinkSocket socket_;
};

}  // namespace clus::runner::network
