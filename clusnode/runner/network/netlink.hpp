#pragma once
// The kernel's tables of links, addresses and routes. Failures are thrown as std::system_error.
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
  std::optional<Mac> mac{};  // of an Ethernet on which neighbours are asked for
};

// An address as a link has it.
struct InterfaceAddress {
  int link = 0;
  Ip address{};
  std::uint8_t prefix = 0;
  std::uint8_t scope = 0;
  bool is_floating = false;   // a runner has added it
  bool is_secondary = false;  // of IPv4: it is not the first of its subnet
  bool is_own = false;        // as interfaces.hpp means it

  Subnet subnet() const { return Subnet::of(address, prefix); }
};

// An entry of the table of ARP or neighbour discovery.
struct Neighbour {
  Ip address{};
  bool is_resolved = false;
  std::uint32_t confirmed_ago_ms = 0;  // by an answer, or by a TCP connection
  std::uint32_t updated_ago_ms = 0;    // its state, as an answer does
  int link = 0;
};

struct Tables {
  std::vector<Link> links{};
  std::vector<InterfaceAddress> addresses{};

  const Link* link(int index) const;
};

using NetlinkSocket = std::unique_ptr<mnl_socket, int (*)(mnl_socket*)>;

// For one thread at a time. Reading takes no privilege.
class Netlink {
 public:
  Netlink();

  Tables tables();
  std::vector<InterfaceAddress> addresses();
  std::set<Ip> gateways();
  std::vector<Neighbour> neighbours();  // the last confirmed first; without permanent ones

  // Has the kernel ask for a neighbour now. `entry` is that of neighbours(), or null. A permanent one stays as it is.
  void solicit(int link, const Ip& address, const Neighbour* entry);

  // All three are for floating addresses. The kernel lets prolong() add one that is missing.
  void add(const InterfaceAddress& floating, std::uint32_t lifetime_s);
  void prolong(const InterfaceAddress& floating, std::uint32_t lifetime_s);
  void remove(const InterfaceAddress& floating);  // one that is gone is no failure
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

// Hears when a link changes, loses an address, or gains one that is not floating.
class LinkNews {
 public:
  LinkNews();

  int descriptor() const;  // readable while there is news

  // Takes all news without waiting. Returns whether some may be of a link that matters.
  bool take(const std::function<bool(int link)>& matters);

 private:
  NetlinkSocket socket_;
};

}  // namespace clus::runner::network
