// CreateCluster of three nodes against what one durable commit costs on the same disk. With a progress callback a create
// commits three times, so that the callback finds what it is told of.
#include "figure.hpp"
#include "sqlite_peer.hpp"

using namespace clus::bench;

namespace {

// A table of one column.
class Peer : private SqlitePeer {
 public:
  Peer() : SqlitePeer("CREATE TABLE rows(value)") {
    // A log that has once had its full length is overwritten from then on, as that of the state is after some creates.
    run("INSERT INTO rows VALUES(zeroblob(8000000)); DELETE FROM rows");
  }

  void commit_row() { step(insert_); }

 private:
  sqlite3_stmt* const insert_ = prepare("INSERT INTO rows VALUES('a plain row of a plain table')");
};

BOOL WINAPI ignore_progress(PVOID, CLUSTER_SETUP_PHASE, CLUSTER_SETUP_PHASE_TYPE, CLUSTER_SETUP_PHASE_SEVERITY, DWORD, PCWSTR, DWORD) {
  return TRUE;
}

// By turns, because the same disk may take a tenth of a millisecond for a commit in one second and three in the next.
void create_and_commit(benchmark::State& state, Peer& peer, PCLUSTER_SETUP_PROGRESS_CALLBACK callback = nullptr) {
  double commits = 0;
  for (auto each : state) {
    (void)each;
    if (!create_and_destroy(state, 3, callback)) return;
    commits += seconds_of([&] { peer.commit_row(); });
  }
  state.counters["sqlite_commit"] = benchmark::Counter(commits, benchmark::Counter::kAvgIterations);
}

}  // namespace

int main(int argc, char** argv) {
  const StateFolder folder;
  const Cluster open(1);
  Peer peer;
  benchmark::RegisterBenchmark("create_3_nodes", [&](benchmark::State& state) { create_and_commit(state, peer); })
      ->UseManualTime()->Unit(benchmark::kMicrosecond);
  benchmark::RegisterBenchmark("with_callback", [&](benchmark::State& state) { create_and_commit(state, peer, ignore_progress); })
      ->UseManualTime()->Unit(benchmark::kMicrosecond);
  return run_figures(argc, argv, {
      {.text = "create of 3 nodes / one durable SQLite commit",
       .measured = {"create_3_nodes"}, .peer = {"create_3_nodes:sqlite_commit"}},
      {.text = "the same with a progress callback",
       .measured = {"with_callback"}, .peer = {"with_callback:sqlite_commit"}},
  });
}
