#pragma once
// One API call of a program under `clusctl explore`. config/exploration.hpp describes the protocol with clusctl.
#include <memory>
#include <optional>
#include <string_view>

#include "api/trace/disturbance.hpp"
#include "api/trace/explored_process.hpp"
#include "engine/engine.hpp"

namespace clus::api::trace {

class ExploredCall {
 public:
  // Injects the run's disturbance if this is the chosen call. `explored`, `prototype` and `words` must outlive this
  // object.
  ExploredCall(ExploredProcess& explored, std::string_view prototype, std::span<const Word> words,
               const Json& arguments);

  // Returns an injected failure that replaces the call, and sets the last error. Returns nothing if the call must run.
  std::optional<Word> answer() const noexcept;

  // Returns the result that the program sees: `result`, or an error if the disturbance loses the reply.
  Word deliver(Word result, Watch& watch) noexcept;

  // Checks the call's finished trace record for misused handles, and reports the outcome to the journal.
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
  std::shared_ptr<engine::Engine> engine_;  // keeps the engine alive for `role_`
  std::optional<engine::PlayedComputers::Role> role_;
};

}  // namespace clus::api::trace
