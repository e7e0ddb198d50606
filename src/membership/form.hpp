#pragma once
// Forming a cluster (CreateCluster): a majority of the votes has joined, then the cluster is committed, then a majority
// is up, then all of it is durable, and only then is success reported. Every requested node is a member by then.
//
//   begin: commit Reserve
//     |
//     v  reserved                  majority joined, and all settled or grace passed
//   Reserving ------> Joining -------------------------------------------> Forming   commit Form
//     |                 |                                                     |
//     | refused         | a node is refused, a majority has become            v  formed
//     |                 | impossible, or the deadline                      Rising    joined nodes do 300, 301, 302
//     |                 |                                                     |  a majority is up, and all settled
//     |                 |          <--- impossible, a grace after deadline --+|  or grace passed
//     |                 |          <--- store refused ------------------ Forming
//     v                 v                                                     v
//   +------------------------------------+   <--- store refused --------- Completing  commit Complete
//   | Cleaning   nodes as before, Undo   |                                    |  complete
//   +------------------------------------+   <--- (Condemn first) ---------- Completing, Done
//     |  all cleaned or grace passed, undone                                Done      Finish{None}
//     v
//   Failed   Finish{status}
//
// A node walks 100, 102, 103, 104, 105 (joined) and, but for the one that forms, 300, 301, 302 (up); see walk.hpp.
//   refused      100 answered with a failure, or 5065/5075 in any step before the cluster is formed: End Fatal, 999,
//                and the call fails with that status
//   stopped      nobody answered after all repeats, or a later step failed: a member that is Down, End Warning
//   left behind  still walking when the call succeeds: a member that is Joining, End Warning 1460
//   interrupted  still walking when the call fails: End Warning 1235, or 1460 if the deadline is the reason
// A call that fails has a phase that ends as Fatal: 1, 200 or 201, and while it is Rising that of a node.
// Checks (checks.hpp): 1, 200 and 201 are asked before their commits. The nodes go on during 106 to 108, but Forming waits
// for them. The phases after the last commit are asked in Closing, which stands before Done and is left as Done is. A
// failure is a warning in 204 (but for a refused address), 205 and 206, and Fatal in all others.
// The search for the account (106) is followed by its validation (107) or its creation (108). A 107 that is checked also
// precedes a creation, and then adds nothing to the percentage.
// Deadlines: that of the call, armed by the driver, is for a majority to have joined. ArmGrace round 1 begins when it has,
// round 2 when a majority is up, or at the deadline for one that has joined and is not, round 3 with the cleaning.
// A deadline that passes before a majority is up leaves round 2 to the nodes that have joined. One that passes during the
// check of phase 1 fails that phase, because no node has been asked yet.
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <vector>

#include "membership/checks.hpp"
#include "membership/frames.hpp"
#include "membership/machine.hpp"
#include "membership/walk.hpp"

namespace clus::membership {

struct FormRequest {
  std::vector<std::uint32_t> weights;  // one per node, in the order of the request; empty: a cluster without nodes
  std::uint32_t addresses = 0;         // IP Address and IPv6 Address resources that are made
  bool network_name = false;           // a Network Name (or Distributed Network Name) resource is made
  std::uint32_t retries = 5;           // repeats of a question that nobody answers
  std::set<Phase> checked{};           // see checks.hpp
  std::set<NodeIndex> refused_addresses{};   // positions of those whose failure in 204 is Fatal
  bool creates_account = false;
};

// A phase whose work the last commit has done.
struct ClosingPhase {
  Phase phase;
  NodeIndex object = kNoNode;          // the position of its address
  std::uint64_t steps = 1;
};
std::vector<ClosingPhase> closing_phases(std::uint32_t addresses, bool network_name);   // in their order

// Returns whether the phase reports on a core resource, which may fail without harm to the rest.
constexpr bool is_phase_of_resource(Phase phase) {
  return phase == Phase::CreateIPAddressResources || phase == Phase::CreateNetworkName || phase == Phase::ClusterGroupOnline;
}

class Form {
 public:
  enum class State { Idle, Reserving, Joining, Forming, Rising, Completing, Closing, Cleaning, Undoing, Done, Failed };

  explicit Form(FormRequest request);

  Effects begin();
  Effects step(const Event& event);

  State state() const { return state_; }
  bool over() const { return state_ == State::Done || state_ == State::Failed; }
  bool was_refused() const { return was_refused_; }   // it fails for one node, whatever the others do
  Phase step_of(NodeIndex node) const { return nodes_[node].walk.step; }   // where a node that is left behind stands
  // While it is Closing: the position of the address whose phase has begun.
  NodeIndex address_in_hand() const { return closing_.front().object; }

 private:
  static constexpr std::uint32_t kCondemnTries = 4;

  struct Node {
    Walk walk;
    std::uint32_t weight = 1;
    std::uint32_t steps_left = kCreateSteps.size();   // that have not begun
    bool joined = false, up = false, configured = false, cleaning = false;
  };

  // Votes of the nodes that have come so far; none goes back while the cluster is being formed.
  struct Turnout {
    bool Node::*flag;
    std::uint32_t votes = 0;
  };

  struct Closing : ClosingPhase {
    Error status = Error::None;       // of its resource
  };

  void on(const NodeAnswered& answer);
  void on(const Committed& done);
  void on(const RetryDue& due);
  void on(const GracePassed& grace);
  void on(const DeadlinePassed&);
  void on(const ProgressDue&) { frames_.continue_all(out_); }
  void on(const CallerFailed& failure);

  void next_step(NodeIndex node, Phase step);
  void passed(NodeIndex node);
  void validated_first();
  void joined(NodeIndex node);
  void stopped(NodeIndex node);
  void refused(NodeIndex node);
  void cleaned(NodeIndex node, Error status);

  void add_vote(Turnout& turnout, Node& node);

  // After a node has come: whether the rest can still come is asked only after something that may have made it worse.
  enum class News { NodeCame, Other };
  void look_for_majority(News news = News::Other);
  void begin_phase(Phase phase, std::uint64_t steps = 1);
  void passed_account_phase(Phase phase);
  void checked(Phase phase, Error status);
  void reserved();
  void form();
  void formed();
  void complete();
  void completed(const std::vector<Error>& online);
  void close();
  void closed(Error status);
  void give_up(Error status, Error of_open_phases = Error::Aborted);
  void time_out() { give_up(Error::Timeout, Error::Timeout); }
  void condemn();
  void condemned(Error status);
  void clean(NodeIndex node);
  void undo();
  void undone(Error status);
  std::vector<Member> members() const;

  std::uint32_t votes_within_reach(bool Node::*flag) const;
  enum class Among { All, Joined };
  bool anyone_moving(Among among = Among::All);
  bool is_formed() const { return state_ == State::Rising || state_ == State::Completing; }

  FormRequest request_;
  std::vector<Node> nodes_;
  Turnout joined_{&Node::joined}, up_{&Node::up};
  std::size_t seen_moving_ = 0;       // where a moving node was found last: the next search begins there
  std::uint32_t needed_ = 0;          // votes
  Frames frames_;
  Checks checks_;
  std::deque<Closing> closing_;       // that have not ended; while it is Closing, the first has begun
  State state_ = State::Idle;
  Error status_ = Error::None;        // of the failure that ends the call
  Error first_failure_ = Error::None; // of a resource
  std::uint32_t condemn_tries_ = 0;
  std::uint32_t grace_round_ = 0;     // the newest that was armed
  bool late_ = false;                 // the deadline has passed
  bool node_was_fatal_ = false;       // a node has made a majority impossible, and that is reported
  bool was_refused_ = false;
  bool validated_ = false;            // some node has been validated
  bool waits_to_form_ = false;        // for the phases of the account
  bool account_failed_ = false;
  Effects out_;
};

}  // namespace clus::membership
