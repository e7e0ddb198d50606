// root\MSCluster: a list beside that of the C API, a query by key in a small and a large cluster, and memory over many
// queries. On Windows it is a COM client, and on Linux it calls the engine.
#include "cluster.hpp"
#include "figure.hpp"

#if defined(_WIN32)
#include <wbemcli.h>

#include "../tests/wmi/heap.hpp"
#else
#include <malloc.h>

#include "cim/engine.hpp"
#endif

using namespace clus::bench;

namespace {

void require(bool holds, const char* what) {
  if (!holds) throw std::runtime_error(std::string(what) + " has failed");
}

#if defined(_WIN32)

class Client {
 public:
  explicit Client(const Text& host) {
    void* const entry = reinterpret_cast<void*>(GetProcAddress(LoadLibraryW(L"clusapi-cim.dll"), "DllGetClassObject"));
    IClassFactory* factory = nullptr;
    IWbemLocator* locator = nullptr;
    require(reinterpret_cast<LPFNGETCLASSOBJECT>(entry)(__uuidof(WbemLocator), IID_PPV_ARGS(&factory)) == S_OK &&
                factory->CreateInstance(nullptr, IID_PPV_ARGS(&locator)) == S_OK &&
                locator->ConnectServer((L"\\\\" + host + L"\\root\\MSCluster").data(), {}, {}, {}, 0, {}, {},
                                       &services_) == S_OK,
            "ConnectServer");
  }

  std::size_t count(const char* query) const {
    IEnumWbemClassObject* list = nullptr;
    require(services_->ExecQuery(wide("WQL").data(), wide(query).data(), 0, nullptr, &list) == S_OK, query);
    std::size_t found = 0;
    IWbemClassObject* object = nullptr;
    for (ULONG returned = 0; list->Next(-1, 1, &object, &returned) == S_OK; ++found) object->Release();
    list->Release();
    return found;
  }

 private:
  IWbemServices* services_ = nullptr;
};

double used_bytes() { return static_cast<double>(clus::test::used_heap_bytes()); }

#else

class Client {
 public:
  explicit Client(const Text& host) : target_{std::string(host.begin(), host.end())} {}
  std::size_t count(const char* query) const {
    return run_query(target_, clus::cim::parse_query(query)).instances.size();
  }

 private:
  const clus::cim::Target target_;
};

double used_bytes() { return static_cast<double>(mallinfo2().uordblks + mallinfo2().hblkhd); }

#endif

struct Scene {
  explicit Scene(int groups) {
    for (int i = 0; i < groups; ++i)
      require(CloseClusterGroup(CreateClusterGroup(cluster.get(), wide("Group" + std::to_string(i)).c_str())),
              "CreateClusterGroup");
  }

  void find_one() const {
    require(client.count("SELECT * FROM MSCluster_ResourceGroup WHERE Name = 'Group400'") == 1, "a query by key");
  }
  void select_all() const { require(client.count("SELECT * FROM MSCluster_ResourceGroup") > 8000, "SELECT *"); }

  void list_all() const {
    constexpr WCHAR kAll[] = {'*', 0, 0};
    const HGROUPENUMEX list = ClusterGroupOpenEnumEx(cluster.get(), kAll, sizeof kAll, kAll, sizeof kAll, 0);
    CLUSTER_GROUP_ENUM_ITEM item[100] = {};
    item->dwVersion = 1;
    DWORD index = 0;
    for (DWORD cb = sizeof item; ClusterGroupEnumEx(list, index, item, &cb) == ERROR_SUCCESS; cb = sizeof item) ++index;
    require(ClusterGroupCloseEnumEx(list) == ERROR_SUCCESS && index > 8000, "ClusterGroupEnumEx");
  }

  const Cluster cluster{2};
  const Client client{cluster.first_node()};
};

}  // namespace

int main(int argc, char** argv) {
  const StateFolder folder;
  const Scene few(800), some(2500), many(8000);
  measure("select_all", [&] { return seconds_of([&] { many.select_all(); }); });
  measure("list_all", [&] { return seconds_of([&] { many.list_all(); }); });
  measure("by_key_of_8000", [&] { return seconds_of([&] { many.find_one(); }); });
  measure("by_key_of_2500", [&] { return seconds_of([&] { some.find_one(); }); });
  measure("by_key_of_800", [&] { return seconds_of([&] { few.find_one(); }); });
  add_benchmark("queries", [&](benchmark::State& state) {
    few.find_one();
    const double before = used_bytes();
    while (state.KeepRunning()) few.find_one();
    state.counters["growth"] = std::max(used_bytes() - before, 0.0);
  })->Iterations(10'000);
  return run_figures(
      argc, argv,
      {{.text = "WMI: SELECT * of 8000 groups / ClusterGroupEnumEx with all properties",
        .measured = {"select_all"},
        .peer = {"list_all"}},
       {.text = "WMI: memory that 10000 queries leave / 10 kB", .measured = {"queries:growth"}, .limit_bytes = 10e3}},
      {{"WMI: a query by key among N groups",
        {{800, {"by_key_of_800"}}, {2500, {"by_key_of_2500"}}, {8000, {"by_key_of_8000"}}}}});
}
