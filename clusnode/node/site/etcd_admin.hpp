#pragma once
// What clusnode asks of etcd beside keys: its members and their health.
#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "net/kept_connections.hpp"

namespace clus::node {

// Sends one request in JSON, to a member or a daemon. Throws a Refusal with the reason. `kept` is for a
// request that changes nothing and recurs.
nlohmann::json ask_json(const net::Address& address, const std::string& target,
                        const nlohmann::json& request = nlohmann::json::object(),
                        std::chrono::milliseconds limit = std::chrono::seconds(3),
                        net::KeptConnections* kept = nullptr);

struct MemberStatus {
  bool has_leader = false, leads = false;
  bool is_learner = false;
  bool is_full = false;  // the site has reached its quota, and takes no changes
  std::string term{};
  std::int64_t bytes = 0;     // of its database
  std::uint64_t applied = 0;  // the last entry of the Raft log that it has applied
  std::string id{}, leader_id{};
};
// Nothing: it does not answer in time.
std::optional<MemberStatus> member_status(const net::Address& member, net::KeptConnections* kept = nullptr,
                                          std::chrono::milliseconds limit = std::chrono::seconds(1));

// Returns whether it answers, in time, a read that a majority has to confirm. A member whose disk has stalled
// does not, though its status says that it has a leader.
bool keeps_up(const net::Address& member, net::KeptConnections* kept = nullptr,
              std::chrono::milliseconds limit = std::chrono::seconds(1));

// These throw a Refusal.
void confirm_majority(const net::Address& member);
void defragment(const net::Address& member);
void clear_full_alarms(const net::Address& member, bool of_others_too);

// Changes who is a member. Each step does nothing when it is done already, and throws a Refusal when it cannot be done now.
// Members go by the URL at which their peers reach them.
class MemberList {
 public:
  explicit MemberList(std::vector<net::Address> members) : members_(std::move(members)) {}

  // Returns FirstStart::members.
  std::string add_learner(const std::string& name, const std::string& url);
  std::vector<std::string> voting();  // all but the learners
  void promote(const std::string& url);
  void remove(const std::string& url);

 private:
  nlohmann::json ask(const std::string& target, const nlohmann::json& request);
  nlohmann::json list();

  const std::vector<net::Address> members_;
  std::size_t asked_ = 0;  // the next one after a failure
};

}  // namespace clus::node
