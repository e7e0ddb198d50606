// How long the largest changes that a site takes keep etcd from answering others. It runs under
// `tests/node/loopback_site.py`. Beside each change, another thread sends empty changes to a member without pause.
#include <functional>
#include <iostream>
#include <sstream>
#include <thread>

#include "cluster.hpp"
#include "figure.hpp"
#include "net/tls/identity.hpp"
#include "store/etcd/etcd_store.hpp"

using namespace clus;
using namespace clus::bench;

namespace {

constexpr int kCommands = 16'000, kBatches = 6;  // together nearly all rows that a site takes

void check(LONG status) {
  if (status != ERROR_SUCCESS) throw std::runtime_error("error " + std::to_string(status));
}

// Returns the longest wait of an empty change while `change` runs, and for a second after it.
double longest_wait(store::Store& etcd, const std::function<void()>& change) {
  double longest = 0;
  std::jthread prober([&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      longest = std::max(longest, seconds_of([&] { (void)etcd.txn({.then = {store::Delete{"site/nothing"}}}); }));
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  });
  change();
  std::this_thread::sleep_for(std::chrono::seconds(1));
  prober.request_stop();
  prober.join();
  return longest;
}

class Data {
 public:
  explicit Data(HCLUSTER cluster) : root_(GetClusterKey(cluster, KEY_ALL_ACCESS)) {
    check(ClusterRegCreateKey(root_, kName, 0, KEY_ALL_ACCESS, nullptr, &key_, nullptr));
  }
  ~Data() {
    ClusterRegCloseKey(key_);
    ClusterRegCloseKey(root_);
  }
  Data(const Data&) = delete;
  Data& operator=(const Data&) = delete;

  void add(int values, std::size_t bytes) {
    const std::string data(bytes, 'v');
    HREGBATCH batch = nullptr;
    check(ClusterRegCreateBatch(key_, &batch));
    for (int i = 0; i < values; ++i)
      check(ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, wide(std::to_string(++count_)).c_str(), REG_BINARY,
                                      data.data(), static_cast<DWORD>(bytes)));
    check(ClusterRegCloseBatch(batch, TRUE, nullptr));
  }
  void erase() { check(ClusterRegDeleteKey(root_, kName)); }

 private:
  static constexpr PCWSTR kName = CLUSAPI_TEXT("Data");

  HKEY root_, key_ = nullptr;
  int count_ = 0;
};

void measure_thrice(const char* name, const std::function<double()>& once) {
  measure(name, once)->Iterations(1)->Repetitions(3);
}

}  // namespace

int main(int argc, char** argv) {
  const char *const site = std::getenv("CLUS_SITE"), *const member = std::getenv("CLUS_SITE_MEMBER");
  if (site == nullptr || member == nullptr) {
    std::cerr << "Run it under tests/node/loopback_site.py, as scripts/bench does.\n";
    return 2;
  }
  ::setenv("CLUSAPI_CONFIG", (std::string(site) + "/simulated.json").c_str(), 1);
  const std::string data = std::string(site) + "/n1/var/lib/clusapi/";
  net::Address address{.tls = *net::load_tls({data + "authorities.pem", data + "member.pem", data + "member.pem"})};
  std::istringstream(member) >> address.host >> address.port;
  const auto etcd = store::open_etcd({address}).store;
  const HCLUSTER cluster = Request(3).create();

  const auto batch_of = [&](int values, std::size_t bytes) {
    Data key(cluster);
    const double seconds = longest_wait(*etcd, [&] { key.add(values, bytes); });
    key.erase();
    return seconds;
  };
  measure_thrice("rows", [&] { return batch_of(kCommands, 300); });
  measure_thrice("bytes", [&] { return batch_of(2, 3'000'000); });
  measure_thrice("delete", [&] {
    Data key(cluster);
    for (int i = 0; i < kBatches; ++i) key.add(kCommands, 4);
    return longest_wait(*etcd, [&] { key.erase(); });
  });
  measure_thrice("create", [&] {
    HCLUSTER large = nullptr;
    const double seconds = longest_wait(*etcd, [&] { large = Request(2'000).create(); });
    check(large != nullptr ? 0 : static_cast<LONG>(GetLastError()));
    destroy(large);
    return seconds;
  });
  const auto figure = [](const std::string& what, const char* name) {
    return Figure{.text = "site: etcd's longest wait beside " + what + " / 1 s", .measured = {name}, .limit_ns = 1e9};
  };
  return run_figures(argc, argv,
                     {figure("a batch of 16,000 values", "rows"), figure("a batch of 6 MB", "bytes"),
                      figure("the deletion of 96,000 values", "delete"), figure("a create of 2,000 nodes", "create")});
}
