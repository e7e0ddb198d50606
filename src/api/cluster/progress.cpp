#include "api/cluster/progress.hpp"

#include "api/edge/process.hpp"
#include "api/trace/explored_process.hpp"
#include "api/trace/watch.hpp"
#include "base/callback.hpp"
#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/text.hpp"

namespace clus::api {

static_assert(static_cast<int>(Phase::FailureCleanup) == ClusterSetupPhaseFailureCleanup);
static_assert(static_cast<int>(Phase::FormingCluster) == ClusterSetupPhaseFormingCluster);
static_assert(static_cast<int>(Phase::NodeUp) == ClusterSetupPhaseNodeUp);
static_assert(static_cast<int>(Mark::End) == ClusterSetupPhaseEnd);
static_assert(static_cast<int>(Mark::Report) == ClusterSetupPhaseReport);
static_assert(static_cast<int>(Severity::Fatal) == ClusterSetupPhaseFatal);

namespace {

void advise_of_false_result() {
  if (const auto engine = process().current_engine())
    engine->config().warnings().advise(
        "a setup call",
        "Its progress callback returned FALSE. Microsoft does not say what that means, and here the call goes on.",
        "Return TRUE, and do not rely on canceling the call.");
}

void report_to(PCLUSTER_SETUP_PROGRESS_CALLBACK callback, PVOID argument, const setup::ProgressLine& line) {
  const std::u16string object = to_utf16(line.object);
  const cause::Interlude interlude;
  BOOL result = TRUE;
  try {
    run_callback([&] {
      result = callback(argument, static_cast<CLUSTER_SETUP_PHASE>(line.phase),
                        static_cast<CLUSTER_SETUP_PHASE_TYPE>(line.mark),
                        static_cast<CLUSTER_SETUP_PHASE_SEVERITY>(line.severity), line.percent,
                        reinterpret_cast<PCWSTR>(object.c_str()), to_win32(line.status));
    });
  } catch (const std::bad_alloc&) {
    throw CallbackException();  // the callback's own exception must not count as the library's lack of memory
  }
  if (result == FALSE) advise_of_false_result();
}

}  // namespace

setup::Progress progress_to(PCLUSTER_SETUP_PROGRESS_CALLBACK callback, PVOID argument) {
  trace::ExploredProcess* const explored = trace::explored_process();
  auto watcher = explored ? explored->take_phase_watcher() : nullptr;
  if (!callback && !watcher) return {};
  return [callback, argument, watcher = std::move(watcher)](const setup::ProgressLine& line) {
    if (watcher && line.mark == Mark::Start) watcher(phase_name(line.phase));
    if (callback) report_to(callback, argument, line);
  };
}

}  // namespace clus::api
