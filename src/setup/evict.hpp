#pragma once
// EvictClusterNode.
#include "membership/evict.hpp"
#include "model/cluster/members.hpp"
#include "setup/call.hpp"

namespace clus::setup {

class EvictCall final : public Call {
 public:
  EvictCall(const Environment& environment, NodeLink& link, std::string cluster_id, std::uint32_t number,
            std::string node, PhaseFaults injected = {});

  Error cleanup_status() const { return machine_.cleanup_status(); }
  bool is_left_uncleaned() const { return machine_.state() == membership::Evict::State::Evicted; }
  bool is_out_of_reach() const { return is_left_uncleaned() && eviction_.cleanup == model::Cleanup::Impossible; }
  Failure failure() const;    // of the cleanup if the node is out, and else of the eviction
  void explain() const;       // tells why its cleanup has failed, or of a fault that has made it fail
  void leave_uncleaned();     // the node stays taken until its cleanup ends, or somebody cleans it up

 protected:
  membership::Effects first() override { return machine_.begin(); }
  membership::Effects next(const membership::Event& event) override { return machine_.step(event); }
  membership::Committed commit(const membership::Commit& commit) override;
  std::string object_of(const membership::Report&) const override { return node_; }
  std::string node_name(membership::NodeIndex) const override { return node_; }
  std::string cluster_id() const override { return cluster_id_; }

 private:
  Status clean_up();

  std::string cluster_id_, node_;
  std::uint32_t number_;
  model::Eviction eviction_;
  membership::Evict machine_;
};

struct Evicted {
  Error status = Error::None;      // EvictWithoutCleanup: it is out, and `cleanup` says why it was not cleaned
  Error cleanup = Error::None;
  bool is_out_of_reach = false;    // the cleanup failed because the simulated computer is off or cut off
};

// `timeout_ms` bounds the clean-up, which in a real cluster waits until the machine has stopped its resources.
// Errors: refusal::kBadEviction, NodeNotFound, EvictWithoutCleanup.
Evicted evict_node(const Environment& environment, WaitingLink& link, const std::string& cluster_id,
                   std::uint32_t number, const std::string& node, Millis timeout_ms);

}  // namespace clus::setup
