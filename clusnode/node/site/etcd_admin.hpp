#pragma once
// Administrative requests to etcd: membership, status and maintenance.
#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "net/kept_connections.hpp"

namespace clus::node {

// Sends one JSON request to an etcd member or a daemon, and returns the response. Throws on failure. Pass `kept` to
// reuse connections, but only for recurring read-only requests.
nlohmann::json ask_json(const net::Address& address, const std::string& target,
                        const nlohmann::json& request = nlohmann::json::object(),
                        std::chrono::milliseconds limit = std::chrono::seconds(3),
                        net::KeptConnections* kept = nullptr);

struct MemberStatus {
  bool has_leader = false, leads = false;
  bool is_learner = false;
  bool is_full = false;  // etcd has reached its quota (NOSPACE alarm), and rejects writes
  std::string term{};
  std::int64_t bytes = 0;     // size of the member's database
  std::uint64_t applied = 0;  // index of the last Raft entry that the member has applied
  std::string id{}, leader_id{};
};
// Returns an etcd member's status, or nothing if it does not answer in time.
std::optional<MemberStatus> member_status(const net::Address& member, net::KeptConnections* kept = nullptr,
                                          std::chrono::milliseconds limit = std::chrono::seconds(1));

// Returns whether an etcd member answers a linearizable read in time. A member with a stalled disk fails this test,
// although its status reports a leader.
bool keeps_up(const net::Address& member, net::KeptConnections* kept = nullptr,
              std::chrono::milliseconds limit = std::chrono::seconds(1));

// Throws unless the etcd member completes a linearizable read, which needs a majority.
void confirm_majority(const net::Address& member);
// Defragments an etcd member's database. Throws on failure.
void defragment(const net::Address& member);
// Clears the NOSPACE alarm of an etcd member, or of all members. Throws on failure.
void clear_full_alarms(const net::Address& member, bool of_others_too);

// Changes etcd's membership. Each operation is idempotent, and throws if it cannot be done now. Members are identified
// by their peer URL.
class MemberList {
 public:
  explicit MemberList(std::vector<net::Address> members) : members_(std::move(members)) {}

  // Adds a non-voting member, and returns the value for its --initial-cluster flag.
  std::string add_learner(const std::string& name, const std::string& url);
  std::vector<std::string> voting();  // returns the peer URLs of all members except learners
  void promote(const std::string& url);
  void remove(const std::string& url);

 private:
  nlohmann::json ask(const std::string& target, const nlohmann::json& request);
  nlohmann::json list();

  const std::vector<net::Address> members_;
  std::size_t asked_ = 0;  // index of the member to ask; advances after a failure
};

}  // namespace clus::node
