// Programs on a site of three daemons, beside three members of etcd that no daemon uses and beside the embedded engine. It runs
// under `tests/node/loopback_site.py --bare-etcd`. A process has one engine, so each program is this one again, as a child that
// does what it is told and answers with the seconds that it took.
#include <poll.h>

#include <deque>
#include <functional>
#include <iostream>
#include <sstream>
#include <thread>

#include "../tests/child.hpp"
#include "cluster.hpp"
#include "figure.hpp"
#include "net/tls/identity.hpp"
#include "store/etcd/etcd_store.hpp"

using namespace clus;
using namespace clus::bench;

namespace {

constexpr int kWrites = 20, kReads = 100'000, kOpens = 1'000;  // for one answer
constexpr int kDrained = 50;

void check(DWORD status) {
  if (status != ERROR_SUCCESS && status != ERROR_IO_PENDING)
    throw std::runtime_error("error " + std::to_string(status));
}
template <class Handle>
Handle made(Handle handle) {
  if (!handle) check(GetLastError());
  return handle;
}

Text resource_name(int number) { return wide("Resource " + std::to_string(number)); }

class Program {
 public:
  double perform(const std::string& verb) {
    if (verb == "drain") return drain();
    if (verb == "create") return create(nullptr);
    if (verb == "report") return create([](PVOID, auto...) -> BOOL { return TRUE; });
    return seconds_of([&] {
      if (verb == "prepare") prepare();
      if (verb == "open") open();
      if (verb == "first") read_resource(made(OpenCluster(kLarge)), 5'000);
      for (int i = 0; verb == "write" && i < kWrites; ++i) write();
      for (int i = 0; verb == "node" && i < kReads; ++i) benchmark::DoNotOptimize(GetClusterNodeState(node_));
      for (int i = 0; verb == "resource" && i < kOpens; ++i) read_resource(large_, ++count_ % 10'000);
      for (pollfd input{0, POLLIN, 0}; verb == "hurry" && ::poll(&input, 1, 0) == 0;) write();
    });
  }

 private:
  static constexpr PCWSTR kSmall = CLUSAPI_TEXT("B1C"), kLarge = CLUSAPI_TEXT("B2C"), kFirstNode = CLUSAPI_TEXT("B1N1");

  static std::vector<HGROUP> fill(HCLUSTER cluster, int groups, int resources) {
    std::vector<HGROUP> all;
    for (int i = 0; i < groups * resources; ++i) {
      if (i % resources == 0)
        all.push_back(made(CreateClusterGroup(cluster, wide("Group " + std::to_string(i)).c_str())));
      CloseClusterResource(startable(
          made(CreateClusterResource(all.back(), resource_name(i).c_str(), CLUSAPI_TEXT("Generic Application"), 0))));
    }
    return all;
  }

  // Of the three machines. The pause lets the daemons finish with the last one.
  static double create(PCLUSTER_SETUP_PROGRESS_CALLBACK callback) {
    static const Request kTaken[] = {Request(0), Request(0)};  // the names of kSmall and kLarge
    Request request(3, "n");
    HCLUSTER cluster = nullptr;
    const double seconds = seconds_of([&] { cluster = made(request.create(callback)); });
    destroy(cluster);
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    return seconds;
  }

  void prepare() {
    groups_ = fill(made(Request(3).create()), kDrained, 3);
    fill(made(Request(3).create()), 1'000, 10);
    open();
    for (HGROUP group : groups_) check(OnlineClusterGroup(group, node_));
    await_groups(true);
  }

  void open() {
    const HCLUSTER small = made(OpenCluster(kSmall));
    large_ = made(OpenCluster(kLarge));
    node_ = made(OpenClusterNode(small, kFirstNode));
    check(ClusterRegCreateKey(made(GetClusterKey(small, KEY_ALL_ACCESS)), CLUSAPI_TEXT("Bench"), 0, KEY_ALL_ACCESS,
                              nullptr, &key_, nullptr));
  }

  void write() {
    check(ClusterRegSetValue(key_, CLUSAPI_TEXT("Count"), REG_DWORD, reinterpret_cast<const BYTE*>(&++count_),
                             sizeof count_));
  }

  static void read_resource(HCLUSTER cluster, int number) {
    const HRESOURCE resource = made(OpenClusterResource(cluster, resource_name(number).c_str()));
    if (GetClusterResourceState(resource, nullptr, nullptr, nullptr, nullptr) == ClusterResourceStateUnknown)
      check(GetLastError());
    CloseClusterResource(resource);
  }

  // Until all groups are online again. That includes the 150 ms that their resources take to stop and start.
  double drain() {
    const double seconds = seconds_of([&] {
      check(PauseClusterNodeEx(node_, TRUE, 0, nullptr));
      await_groups(false);
    });
    check(ResumeClusterNodeEx(node_, FailbackGroupsImmediately, 0));
    await_groups(true);
    return seconds;
  }

  void await_groups(bool on_first_node) {
    for (HGROUP group : groups_) {
      for (;; std::this_thread::sleep_for(std::chrono::milliseconds(5))) {
        WCHAR owner[64];
        DWORD size = 64;
        if (GetClusterGroupState(group, owner, &size) == ClusterGroupOnline &&
            (Text(owner) == kFirstNode) == on_first_node)
          break;
      }
    }
  }

  HCLUSTER large_ = nullptr;
  HNODE node_ = nullptr;
  HKEY key_ = nullptr;
  std::vector<HGROUP> groups_;
  int count_ = 0;
};

// Three members with the certificates of the site, a guard and a put of 256 bytes.
class BareEtcd {
 public:
  BareEtcd(const std::string& site, const std::string& addresses) {
    const std::string data = site + "/n1/var/lib/clusapi/";
    net::Address each{.tls = *net::load_tls({data + "authorities.pem", data + "member.pem", data + "member.pem"})};
    for (std::istringstream words(addresses); words >> each.host >> each.port;)
      members_.push_back(store::open_etcd({each}).store);
  }

  double write(std::size_t member) {
    return seconds_of([&] {
      for (int i = 0; i < kWrites; ++i)
        last_ = members_[member]
                    ->txn({.guards = {{.key = "k", .number = last_}}, .then = {store::Put{"k", std::string(256, 'v')}}})
                    ->revision;
    });
  }

 private:
  std::vector<std::unique_ptr<store::Store>> members_;
  store::Revision last_ = 0;
};

double ask(test::Child& program, const char* verb) { return std::stod(program.ask(verb)); }

int serve_parent(const char* variable) {
  ::unsetenv("CLUSAPI_CONFIG");
  ::putenv(const_cast<char*>(variable));
  std::setvbuf(stdin, nullptr, _IONBF, 0);  // so that "hurry" sees the next line come
  Program program;
  for (std::string verb; std::getline(std::cin, verb);) std::cout << program.perform(verb) << std::endl;
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 3 && argv[1] == std::string("--program")) return serve_parent(argv[2]);
  const char *const site = std::getenv("CLUS_SITE"), *const members = std::getenv("CLUS_BARE_ETCD");
  if (site == nullptr || members == nullptr) {
    std::cerr << "Run it under tests/node/loopback_site.py --bare-etcd, as scripts/bench does.\n";
    return 2;
  }
  const StateFolder folder;
  const auto on = [&](int machine) -> std::vector<std::string> {
    return {argv[0], "--program",
            std::string("CLUSAPI_CONFIG=") + site + "/n" + std::to_string(machine) + "/etc/clusapi/clusapi.json"};
  };
  test::Child embedded({argv[0], "--program", "CLUSAPI_CONFIG="}),
      admin({argv[0], "--program", std::string("CLUSAPI_CONFIG=") + site + "/simulated.json"});
  ask(embedded, "prepare");
  ask(admin, "prepare");
  std::deque<test::Child> writers;
  for (const int machine : {1, 2, 3}) ask(writers.emplace_back(on(machine)), "open");
  BareEtcd bare(site, members);

  // Through each machine in turn, because the leader's is faster.
  for (const char* verb : {"write", "create", "report"})
    measure(verb, [&writers, verb] { return ask(writers[0], verb) + ask(writers[1], verb) + ask(writers[2], verb); });
  measure("bare write", [&] { return bare.write(0) + bare.write(1) + bare.write(2); });
  measure("node", [&] { return ask(admin, "node"); });
  measure("embedded node", [&] { return ask(embedded, "node"); });
  measure("resource", [&] { return ask(admin, "resource"); });
  measure("embedded resource", [&] { return ask(embedded, "resource"); });
  measure("drain", [&] {
    for (test::Child& writer : writers) writer.tell("hurry");
    const double seconds = ask(admin, "drain");
    for (test::Child& writer : writers) {
      ask(writer, "rest");
      writer.line();
    }
    return seconds;
  });
  const auto start = [&](int count) {
    std::deque<test::Child> programs;
    return seconds_of([&] {
      for (int i = 0; i < count; ++i) programs.emplace_back(on(2)).tell("first");
      for (test::Child& program : programs) benchmark::DoNotOptimize(std::stod(program.line()));
    });
  };
  measure("one process", [&] { return start(1); });
  measure("twenty processes", [&] { return start(20); });
  return run_figures(
      argc, argv,
      {{.text = "site: ClusterRegSetValue / a transaction of bare etcd",
        .measured = {"write", 3 * kWrites},
        .peer = {"bare write", 3 * kWrites}},
       {.text = "site: create of 3 machines / a transaction of bare etcd",
        .measured = {"create", 3},
        .peer = {"bare write", 3 * kWrites}},
       {.text = "site: the same with a progress callback",
        .measured = {"report", 3},
        .peer = {"bare write", 3 * kWrites}},
       {.text = "site: GetClusterNodeState / embedded",
        .measured = {"node", kReads},
        .peer = {"embedded node", kReads}},
       {.text = "site: open a resource and read its state / embedded",
        .measured = {"resource", kOpens},
        .peer = {"embedded resource", kOpens}},
       {.text = "site: drain of 50 groups beside three writers / 1 s", .measured = {"drain"}, .limit_ns = 1e9},
       {.text = "site: a new process reads one of 10,000 resources / 20 ms",
        .measured = {"one process"},
        .limit_ns = 20e6},
       {.text = "site: twenty at once / 200 ms", .measured = {"twenty processes"}, .limit_ns = 200e6}});
}
