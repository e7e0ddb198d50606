#include "api/cluster/progress.hpp"

#include "base/callback.hpp"
#include "base/cause.hpp"
#include "base/text.hpp"

namespace clus::api {

static_assert(static_cast<int>(Phase::FailureCleanup) == ClusterSetupPhaseFailureCleanup);
static_assert(static_cast<int>(Phase::FormingCluster) == ClusterSetupPhaseFormingCluster);
static_assert(static_cast<int>(Phase::NodeUp) == ClusterSetupPhaseNodeUp);
static_assert(static_cast<int>(Mark::End) == ClusterSetupPhaseEnd);
static_assert(static_cast<int>(Mark::Report) == ClusterSetupPhaseReport);
static_assert(static_cast<int>(Severity::Fatal) == ClusterSetupPhaseFatal);

setup::Progress progress_to(PCLUSTER_SETUP_PROGRESS_CALLBACK callback, PVOID argument) {
  if (!callback) return {};
  return [callback, argument](const setup::ProgressLine& line) {
    const std::u16string object = to_utf16(line.object);
    const cause::Interlude interlude;
    try {
      run_callback([&] {
        callback(argument, static_cast<CLUSTER_SETUP_PHASE>(line.phase), static_cast<CLUSTER_SETUP_PHASE_TYPE>(line.mark),
                 static_cast<CLUSTER_SETUP_PHASE_SEVERITY>(line.severity), line.percent,
                 reinterpret_cast<PCWSTR>(object.c_str()), to_win32(line.status));
      });
    } catch (const std::bad_alloc&) {
      throw CallbackException();  // the callback's own exception must not count as the library's lack of memory
    }
  };
}

}  // namespace clus::api
