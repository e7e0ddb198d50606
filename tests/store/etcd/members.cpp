#include "members.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <set>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "../../loopback.hpp"

namespace clus::store::test {
namespace {

using net::Clock;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds kLong{60};  // for what takes a moment when nothing else runs

// Others may take them before the members do.
std::vector<net::Address> free_ports(std::size_t count) {
  std::vector<net::Address> found(count, {"127.0.0.1"});
  std::vector<int> sockets;
  for (net::Address& address : found) sockets.push_back(clus::test::loopback_socket(address.port));
  for (const int socket : sockets) ::close(socket);
  return found;
}

std::string url(const net::Address& address) { return "http://" + address.host + ":" + std::to_string(address.port); }
std::string name(std::size_t member) { return "n" + std::to_string(member + 1); }
std::string socket_of(std::size_t member) { return name(member) + ":0"; }  // etcd 3.4 takes no path

std::string ask(const net::Address& address, std::string_view path) {
  net::HttpConnection connection(address);
  const auto deadline = Clock::now() + seconds(1);
  if (!connection.connect(deadline) || !connection.post(path, {}, "{}", deadline)) return {};
  const auto answer = connection.answer(deadline);
  return answer ? answer->body : "";
}

template <class Condition>
bool soon(Condition condition) {
  for (const auto last = Clock::now() + kLong; Clock::now() < last; std::this_thread::sleep_for(milliseconds(5))) {
    if (condition()) return true;
  }
  return false;
}

// The value of a number in a text of JSON.
std::string field(const std::string& json, const std::string& name) {
  const auto begin = json.find("\"" + name + "\":\"");
  if (begin == std::string::npos) return {};
  const auto value = begin + name.size() + 4;
  return json.substr(value, json.find('"', value) - value);
}

}  // namespace

std::string etcd_program() {
  if (const char* named = std::getenv("CLUS_ETCD")) return named;
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "");
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (::access((folder + "/etcd").c_str(), X_OK) == 0) return folder + "/etcd";
  }
  return {};
}

std::unique_ptr<EtcdMembers> EtcdMembers::take() {
  constexpr std::size_t kAhead = 2;
  static std::deque<std::unique_ptr<EtcdMembers>> started;
  while (started.size() <= kAhead) started.push_back(std::unique_ptr<EtcdMembers>(new EtcdMembers(false)));
  auto members = std::move(started.front());
  started.pop_front();
  members->leader();
  return members;
}

std::unique_ptr<EtcdMembers> EtcdMembers::take_new(bool separable) {
  std::unique_ptr<EtcdMembers> members(new EtcdMembers(separable));
  members->leader();
  return members;
}

EtcdMembers::EtcdMembers(bool separable) : separable_(separable) {
  for (int tries = 3; !start_all(); kill_all()) {
    if (--tries == 0) throw std::runtime_error("etcd does not start: " + etcd_program());
  }
}

EtcdMembers::~EtcdMembers() { kill_all(); }

// One after the other: members that start at once wait for one another, for seconds.
bool EtcdMembers::start_all() {
  const auto ports = free_ports(2 * kCount);
  peers_.assign(ports.begin(), ports.begin() + kCount);
  clients_.assign(ports.begin() + kCount, ports.end());
  links_.clear();
  for (std::size_t i = 0; separable_ && i < kCount; ++i) links_.push_back(std::make_unique<Relay>(peers_[i]));
  std::filesystem::remove_all(folder_.path());
  std::filesystem::create_directories(folder_.path());
  for (std::size_t i = 0; i < kCount; ++i) {
    start(i);
    if (!soon([&] { return !ask(peers_[i], "/version").empty(); })) return false;
  }
  return true;
}

void EtcdMembers::start(std::size_t member) {
  std::string all;
  for (std::size_t i = 0; i < kCount; ++i) all += (i == 0 ? "" : ",") + name(i) + "=" + url(advertised(i));
  const std::string folder = clus::test::utf8(folder_ / name(member));
  const std::pair<const char*, std::string> options[] = {
      {"--name", name(member)},
      {"--data-dir", folder},
      {"--listen-peer-urls", url(peers_[member])},
      {"--initial-advertise-peer-urls", url(advertised(member))},
      {"--listen-client-urls", url(clients_[member]) + ",unix://" + socket_of(member)},
      {"--advertise-client-urls", url(clients_[member])},
      {"--initial-cluster", all},
      {"--max-txn-ops", "20000"},
      {"--max-request-bytes", "12582912"},
      {"--logger", "zap"},
      {"--log-outputs", folder + ".log"},
  };
  // setpriv, so that no member stays when the test is killed. No test needs what only a power failure could take.
  std::vector<std::string> command = {
      "setpriv",      "--pdeathsig",      "KILL", "env", "--chdir=" + clus::test::utf8(folder_.path()),
      etcd_program(), "--unsafe-no-fsync"};
  std::filesystem::remove(folder_ / socket_of(member));
  for (const auto& [option, value] : options) command.insert(command.end(), {option, value});
  processes_[member] = std::make_unique<clus::test::Child>(command);
}

const net::Address& EtcdMembers::advertised(std::size_t member) const {
  return separable_ ? links_[member]->address() : peers_[member];
}

// A member names its own address in what it asks of others.
void EtcdMembers::cut_off(std::size_t member) {
  for (std::size_t i = 0; i < kCount; ++i) links_[i]->rest(i == member ? "" : url(advertised(member)) + "\r\n");
}

void EtcdMembers::join() {
  for (const auto& link : links_) link->go_on();
}

void EtcdMembers::kill(std::size_t member) { processes_[member]->kill(); }

void EtcdMembers::kill_all() {
  for (auto& process : processes_) {
    if (process) process->kill();
  }
}

Opened EtcdMembers::open(std::size_t first) const {
  auto addresses = clients_;
  addresses[0] = {.socket = clus::test::utf8(folder_ / socket_of(0))};
  std::rotate(addresses.begin(), addresses.begin() + static_cast<std::ptrdiff_t>(first), addresses.end());
  return open_etcd(addresses);
}

Opened EtcdMembers::open_only(std::size_t member) const { return open_etcd({clients_[member]}); }

std::size_t EtcdMembers::leader() const {
  std::size_t found = kCount;
  const bool agreed = soon([&] {
    std::set<std::string> leaders;
    for (std::size_t i = 0; i < kCount; ++i) {
      const std::string status = ask(clients_[i], "/v3/maintenance/status");
      if (status.empty()) continue;  // it does not run
      leaders.insert(field(status, "leader"));
      if (field(status, "leader") == field(status, "member_id")) found = i;
    }
    return found != kCount && leaders.size() == 1;
  });
  if (!agreed) throw std::runtime_error("etcd has no leader");
  return found;
}

}  // namespace clus::store::test
