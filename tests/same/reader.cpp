// Looks at the cluster C1 until its input ends. It answers each line of input with the number of things that it has seen.
//   same_reader poll    reads the state of the core group, again and again
//   same_reader open    does so through new handles each time
//   same_reader watch   waits for events
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <thread>

#include "clusapi.h"

namespace {

std::atomic<unsigned> seen{0};

std::basic_string<WCHAR> wide(std::string_view ascii) { return {ascii.begin(), ascii.end()}; }

void read_state(HCLUSTER cluster) {
  const HGROUP group = OpenClusterGroup(cluster, wide("Cluster Group").c_str());
  if (!group) return;
  if (GetClusterGroupState(group, nullptr, nullptr) != ClusterGroupStateUnknown) ++seen;
  CloseClusterGroup(group);
}

void poll_for_ever(HCLUSTER cluster) {
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(1))) read_state(cluster);
}

void open_for_ever() {
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(7))) {
    const HCLUSTER cluster = OpenCluster(wide("C1").c_str());
    if (!cluster) continue;
    read_state(cluster);
    CloseCluster(cluster);
  }
}

void watch_for_ever(HCHANGE port) {
  for (;;) {
    WCHAR name[400];
    DWORD cch = 400, type = 0;
    DWORD_PTR key = 0;
    if (GetClusterNotify(port, &key, &type, name, &cch, 1'000) == ERROR_SUCCESS) ++seen;
  }
}

}  // namespace

int main(int count, char** words) {
  const std::string_view mode = count == 2 ? words[1] : "";
  const HCLUSTER cluster = OpenCluster(wide("C1").c_str());
  if (!cluster) return 1;
  if (mode == "poll") {
    std::thread(poll_for_ever, cluster).detach();
  } else if (mode == "open") {
    CloseCluster(cluster);
    std::thread(open_for_ever).detach();
  } else if (mode == "watch") {
    const HCHANGE port = CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster,
                                                 static_cast<DWORD>(CLUSTER_CHANGE_ALL), 0);
    if (!port) return 1;
    std::thread(watch_for_ever, port).detach();
  } else {
    return 2;
  }
  for (int input = std::getchar(); input != EOF; input = std::getchar()) {
    if (input != '\n') continue;
    std::printf("%u\n", seen.load());
    std::fflush(stdout);
  }
  std::_Exit(0);  // the other thread is still in the library
}
