#include "commands/undo.hpp"

#include <utility>

#include "further_codes.h"
#include "printing/messages.hpp"

namespace clusctl {

void Undo::on_failure(const std::string& subject, const std::function<void(Undo&)>& command) {
  Undo undo;
  try {
    command(undo);
  } catch (...) {
    for (auto step = undo.steps_.rbegin(); step != undo.steps_.rend(); ++step) {
      try {
        step->revert();
      } catch (const Failure& failed) {
        if (!step->is_in_doubt) warn(subject + " could not be restored. " + failed.text);
      }
    }
    throw;
  }
}

void Undo::perform(const Step& step, Step revert) {
  try {
    step();
  } catch (const Failure& failed) {
    if (failed.code != ERROR_SUCCESS) record(failed.code, std::move(revert));
    throw;
  }
  record(ERROR_SUCCESS, std::move(revert));
}

DWORD Undo::record(DWORD result, Step revert) {
  const bool is_in_doubt = result == RPC_S_CALL_FAILED;
  if (result == ERROR_SUCCESS || is_in_doubt) steps_.push_back({std::move(revert), is_in_doubt});
  return result;
}

}  // namespace clusctl
