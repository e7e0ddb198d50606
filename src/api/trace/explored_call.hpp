#pragma once
// A call of a program that `clusctl explore` runs. config/exploration.hpp has what the two tell each other.
#include <optional>
#include <string_view>

#include "api/trace/disturbance.hpp"
#include "config/exploration.hpp"

namespace clus::api::trace {

class ExploredCall {
 public:
  // Disturbs the call if it is the chosen one. The setting and the words outlive this object.
  ExploredCall(const config::ExplorationSetting& setting, std::string_view prototype, std::span<const Word> words,
               const Json& arguments);

  // Returns what the call returns without being made, and sets its last error. Nothing: it is to be made.
  std::optional<Word> answer() const noexcept;

  // Returns what the program gets for the result of the call.
  Word deliver(Word result) const noexcept;

  // Takes the finished record of the trace.
  void end(Json record) const;

 private:
  Word fail() const noexcept;

  const config::ExplorationSetting& setting_;
  const PlannedCall call_;
  Interference interference_;
};

void write_to_journal(const config::ExplorationSetting& setting, const Json& record);

// The journal notes both, because an exit status alone does not tell a crash. The setting lives until the end.
void begin_explored_process(const config::ExplorationSetting& setting);
void end_explored_process(const config::ExplorationSetting& setting, bool is_unloaded);

}  // namespace clus::api::trace
