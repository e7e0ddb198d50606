#pragma once
// A call of a program that `clusctl explore` runs. config/exploration.hpp has what the two tell each other.
#include <memory>
#include <optional>
#include <string_view>

#include "api/trace/disturbance.hpp"
#include "api/trace/explored_process.hpp"
#include "engine/engine.hpp"

namespace clus::api::trace {

class ExploredCall {
 public:
  // Disturbs the call if it is the chosen one. The process, the prototype and the words outlive this object.
  ExploredCall(ExploredProcess& explored, std::string_view prototype, std::span<const Word> words,
               const Json& arguments);

  // Returns what the call returns without being made, and sets its last error. Nothing: it is to be made.
  std::optional<Word> answer() const noexcept;

  // Returns what the program gets for the result of the call.
  Word deliver(Word result, Watch& watch) noexcept;

  // Takes the finished record of the trace.
  void end(Json record) const;

  const Json& place() const { return seen_.place; }

 private:
  void run_on_local_node();
  void check_handles(const Json& record, std::uint32_t error) const;
  Word fail() const noexcept;

  ExploredProcess& explored_;
  const std::string_view prototype_;
  const PlannedCall call_;
  const ExploredProcess::Call seen_;
  Interference interference_;
  Json action_;
  std::shared_ptr<engine::Engine> engine_;  // of the role
  std::optional<engine::PlayedComputers::Role> role_;
};

}  // namespace clus::api::trace
