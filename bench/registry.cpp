// The cluster registry: what a batch of values costs beside the same rows written to SQLite by hand, what one value costs to
// read, and whether a key of a million values can be gone through in linear time without holding it in memory.
#include <algorithm>
#include <cstdio>
#include <cstring>
#include <memory>
#include <optional>

#include "../tests/files.hpp"
#include "figure.hpp"
#include "sqlite_peer.hpp"
#include "store/open.hpp"
#include "store/rules.hpp"
#include "store/sqlite/batch.hpp"

#if defined(_WIN32)
#include <psapi.h>
#else
#include <unistd.h>
#endif

using namespace clus::bench;
namespace store = clus::store;

namespace {

constexpr int kBatches[] = {1, 100, 1'000};
constexpr int kMany = 1'000'000, kFew = 10'000;
constexpr std::size_t kData = 16;

void check(LONG error, const char* function) {
  if (error != ERROR_SUCCESS) throw std::runtime_error(std::string(function) + ": " + std::to_string(error));
}

Text value_name(int number) { return wide("Value" + std::to_string(number)); }

class Key {
 public:
  Key(HKEY parent, const Text& name) {
    check(ClusterRegCreateKey(parent, name.c_str(), 0, KEY_ALL_ACCESS, nullptr, &key_, nullptr), "ClusterRegCreateKey");
  }
  explicit Key(HKEY key) : key_(key) {
    if (!key_) throw std::runtime_error("GetClusterKey: " + std::to_string(GetLastError()));
  }
  ~Key() { ClusterRegCloseKey(key_); }
  Key(const Key&) = delete;
  Key& operator=(const Key&) = delete;

  HKEY get() const { return key_; }

 private:
  HKEY key_ = nullptr;
};

// ---- batches ------------------------------------------------------------------------------------------------------

// Names of the values of one batch: made beforehand, as they are constants in a program.
class Names {
 public:
  Names(int first, int count) {
    for (int i = 0; i < count; ++i) names_.push_back(value_name(first + i));
  }
  auto begin() const { return names_.begin(); }
  auto end() const { return names_.end(); }

 private:
  std::vector<Text> names_;
};

void set_values(HKEY key, const Names& names, const char* data) {
  HREGBATCH batch = nullptr;
  check(ClusterRegCreateBatch(key, &batch), "ClusterRegCreateBatch");
  for (const Text& name : names)
    check(ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, name.c_str(), REG_BINARY, data, kData), "ClusterRegBatchAddCommand");
  check(ClusterRegCloseBatch(batch, TRUE, nullptr), "ClusterRegCloseBatch");
}

// What one transaction of the library has written: its rows, and what the row of the log says of them.
struct Rows {
  std::vector<store::Kv> kvs;
  std::string changes;
};

// Follows the state, in which nobody else writes.
class Written {
 public:
  explicit Written(const StateFolder& folder) {
    auto opened = store::open_sqlite(clus::test::utf8(folder.path()));
    if (!opened) throw std::runtime_error("the state cannot be opened");
    opened_ = std::move(*opened);
  }

  // From now on: what other benchmarks write in between may be more than the state remembers.
  void begin() {
    auto watch = opened_.store->watch("\x01", std::string(store::kNoEnd), 0);
    if (!watch) throw std::runtime_error("the state cannot be followed");
    watch_ = std::move(*watch);
  }

  Rows last() {
    Rows rows;
    for (auto batch = watch_->next(0); batch; batch = watch_->next(0)) {
      rows.kvs.clear();
      log_.clear();
      for (const store::Event& event : batch->events) add(event, rows);
    }
    if (rows.kvs.empty()) throw std::runtime_error("nothing has been written");
    rows.changes = log_.bytes();
    return rows;
  }

 private:
  void add(const store::Event& event, Rows& rows) {
    if (event.before) log_.replaced(event.kv.key, event.kv.value, store::facts_of(*event.before));
    else log_.created(event.kv.key, event.kv.value);
    rows.kvs.push_back(event.kv);
  }

  store::Opened opened_;
  std::unique_ptr<store::Watch> watch_;
  store::BatchWriter log_;
};

// The tables of the state (src/store/sqlite/schema.cpp), and the same rows written to them by hand, without having to know or
// read anything.
class Peer : private SqlitePeer {
 public:
  Peer()
      : SqlitePeer("CREATE TABLE kv(key BLOB PRIMARY KEY NOT NULL, create_rev INTEGER NOT NULL, mod_rev INTEGER NOT NULL,"
                   " version INTEGER NOT NULL, value BLOB NOT NULL) WITHOUT ROWID;"
                   "CREATE TABLE log(rev INTEGER PRIMARY KEY, written INTEGER NOT NULL, changes BLOB NOT NULL)") {}

  void write(const Rows& rows) {
    ++revision_;
    step(begin_);
    for (const store::Kv& kv : rows.kvs) {
      bind(put_, 1, kv.key);
      bind(put_, 2, revision_);
      bind(put_, 3, kv.value);
      step(put_);
    }
    bind(log_, 1, revision_);
    bind(log_, 2, rows.changes);
    step(log_);
    step(commit_);
  }

 private:
  sqlite3_stmt* const begin_ = prepare("BEGIN IMMEDIATE");
  sqlite3_stmt* const put_ = prepare("INSERT INTO kv VALUES(?1, ?2, ?2, 1, ?3)"
                                     " ON CONFLICT DO UPDATE SET mod_rev = ?2, version = version + 1, value = ?3");
  sqlite3_stmt* const log_ = prepare("INSERT INTO log VALUES(?1, 0, ?2)");
  sqlite3_stmt* const commit_ = prepare("COMMIT");
  sqlite3_int64 revision_ = 0;
};

// By turns. New values: the key grows with each batch, on both sides. Otherwise the same values are set again.
class Batches {
 public:
  Batches(HKEY root, Written& written, Peer& peer, int count, bool grows)
      : written_(written), peer_(peer), count_(count), grows_(grows),
        key_(root, wide((grows ? "Grows" : "Stays") + std::to_string(count))) {
    turn();
  }

  void measure(benchmark::State& state) {
    double peer = 0;
    for (auto each : state) {
      (void)each;
      const auto [ours, theirs] = turn();
      state.SetIterationTime(ours);
      peer += theirs;
    }
    state.counters["sqlite"] = benchmark::Counter(peer, benchmark::Counter::kAvgIterations);
  }

 private:
  std::pair<double, double> turn() {
    if (!names_ || grows_) {
      names_.emplace(next_, count_);
      next_ += count_;
    }
    std::memcpy(data_, &++turn_, sizeof turn_);
    written_.begin();
    const double ours = seconds_of([&] { set_values(key_.get(), *names_, data_); });
    const Rows rows = written_.last();
    return {ours, seconds_of([&] { peer_.write(rows); })};
  }

  Written& written_;
  Peer& peer_;
  const int count_;
  const bool grows_;
  const Key key_;
  int next_ = 1, turn_ = 0;
  std::optional<Names> names_;
  char data_[kData] = {};
};

// ---- one value ------------------------------------------------------------------------------------------------------

void query(benchmark::State& state, HKEY key, const Text& name) {
  BYTE data[kData];
  for (auto each : state) {
    (void)each;
    DWORD type = 0, size = sizeof data;
    if (ClusterRegQueryValue(key, name.c_str(), &type, data, &size) != ERROR_SUCCESS) return state.SkipWithError("no value");
    benchmark::DoNotOptimize(data);
  }
}

#if defined(_WIN32)

// A key of the current user that is gone at the end.
class WindowsKey {
 public:
  WindowsKey() {
    const BYTE data[kData] = {};
    check(RegCreateKeyExW(HKEY_CURRENT_USER, name_.c_str(), 0, nullptr, REG_OPTION_VOLATILE, KEY_ALL_ACCESS, nullptr, &key_,
                          nullptr), "RegCreateKeyExW");
    check(RegSetValueExW(key_, L"Value1", 0, REG_BINARY, data, sizeof data), "RegSetValueExW");
  }
  ~WindowsKey() {
    RegCloseKey(key_);
    RegDeleteKeyW(HKEY_CURRENT_USER, name_.c_str());
  }
  WindowsKey(const WindowsKey&) = delete;
  WindowsKey& operator=(const WindowsKey&) = delete;

  void query(benchmark::State& state) const {
    BYTE data[kData];
    for (auto each : state) {
      (void)each;
      DWORD type = 0, size = sizeof data;
      if (RegQueryValueExW(key_, L"Value1", nullptr, &type, data, &size) != ERROR_SUCCESS) return state.SkipWithError("no value");
      benchmark::DoNotOptimize(data);
    }
  }

 private:
  const std::wstring name_ = L"Software\\clusapi-bench-" + std::to_wstring(GetCurrentProcessId());
  HKEY key_ = nullptr;
};

#endif

// ---- a million values -----------------------------------------------------------------------------------------------

void fill(HKEY key, int count) {
  constexpr int kAtOnce = 10'000;
  const char data[kData] = {};
  for (int done = 0; done < count; done += kAtOnce) set_values(key, Names(done + 1, kAtOnce), data);
}

template <class Now>
int enumerate(HKEY key, Now&& now_and_then) {
  WCHAR name[32];
  BYTE data[kData];
  for (DWORD index = 0;; ++index) {
    DWORD cch = 32, type = 0, cb = sizeof data;
    const DWORD error = ClusterRegEnumValue(key, index, name, &cch, &type, data, &cb);
    if (error == ERROR_NO_MORE_ITEMS) return static_cast<int>(index);
    check(static_cast<LONG>(error), "ClusterRegEnumValue");
    if (index % 1'000 == 0) now_and_then();
  }
}

void enumerate(benchmark::State& state, HKEY root, const Text& name, int count) {
  const Key key(root, name);
  for (auto each : state) {
    (void)each;
    if (enumerate(key.get(), [] {}) != count) return state.SkipWithError("not all values");
  }
}

void open_and_query(benchmark::State& state, HKEY root, const Text& name) {
  const Text value = value_name(kFew / 2);
  for (auto each : state) {
    (void)each;
    HKEY key = nullptr;
    check(ClusterRegOpenKey(root, name.c_str(), KEY_READ, &key), "ClusterRegOpenKey");
    BYTE data[kData];
    DWORD size = sizeof data;
    check(ClusterRegQueryValue(key, value.c_str(), nullptr, data, &size), "ClusterRegQueryValue");
    ClusterRegCloseKey(key);
  }
}

double resident_bytes() {
#if defined(_WIN32)
  PROCESS_MEMORY_COUNTERS counters = {};
  counters.cb = sizeof counters;
  GetProcessMemoryInfo(GetCurrentProcess(), &counters, sizeof counters);
  return static_cast<double>(counters.WorkingSetSize);
#else
  long pages = 0;
  if (std::FILE* file = std::fopen("/proc/self/statm", "r")) {
    if (std::fscanf(file, "%*d %ld", &pages) != 1) pages = 0;
    std::fclose(file);
  }
  return static_cast<double>(pages) * static_cast<double>(sysconf(_SC_PAGESIZE));
#endif
}

// By how much the memory grows while a fresh handle goes through all values.
void enumerate_in_memory(benchmark::State& state, HKEY root, const Text& name) {
  double most = 0;
  for (auto each : state) {
    (void)each;
    HKEY key = nullptr;
    check(ClusterRegOpenKey(root, name.c_str(), KEY_READ, &key), "ClusterRegOpenKey");
    const double before = resident_bytes();
    enumerate(key, [&] { most = std::max(most, resident_bytes() - before); });
    ClusterRegCloseKey(key);
  }
  state.counters["growth"] = most;
}

// Made when the first benchmark asks for it: it takes longer than all others together.
class ManyValues {
 public:
  ManyValues(HKEY root, int count) : name_(wide("Many" + std::to_string(count))), count_(count), root_(root) {}

  const Text& name() {
    if (!filled_) {
      const Key key(root_, name_);
      fill(key.get(), count_);
      filled_ = true;
    }
    return name_;
  }
  int count() const { return count_; }

 private:
  const Text name_;
  const int count_;
  const HKEY root_;
  bool filled_ = false;
};

std::vector<Figure> figures() {
  std::vector<Figure> figures;
  for (const char* kind : {"new", "again"}) {
    for (const int count : kBatches) {
      const std::string name = std::string("batch_") + kind + "/" + std::to_string(count);
      figures.push_back({.text = "batch of " + std::to_string(count) + (kind[0] == 'n' ? " new values" : " values set again") + " / the same rows in SQLite",
                         .measured = {name}, .peer = {name + ":sqlite"}});
    }
  }
#if defined(_WIN32)
  figures.push_back({.text = "ClusterRegQueryValue / RegQueryValueExW", .measured = {"ClusterRegQueryValue"},
                     .peer = {"RegQueryValueExW"}});
#else
  figures.push_back({.text = "ClusterRegQueryValue / 1 us", .measured = {"ClusterRegQueryValue"}, .limit_ns = 1'000});
#endif
  figures.push_back({.text = "memory that enumerating 1000000 values takes / 64 MB", .measured = {"enumerate_in_memory:growth"},
                     .limit_bytes = 64e6});
  return figures;
}

}  // namespace

int main(int argc, char** argv) {
  const StateFolder folder;
  const Cluster cluster(1);
  const Key root(GetClusterKey(cluster.get(), KEY_ALL_ACCESS));
  Written written(folder);
  Peer peer;
  std::vector<std::unique_ptr<Batches>> batches;
  for (const bool grows : {true, false}) {
    for (const int count : kBatches) {
      Batches& each = *batches.emplace_back(std::make_unique<Batches>(root.get(), written, peer, count, grows));
      benchmark::RegisterBenchmark(grows ? "batch_new" : "batch_again", [&](benchmark::State& state) { each.measure(state); })
          ->Arg(count)->UseManualTime()->Unit(benchmark::kMicrosecond);
    }
  }

  const Key one(root.get(), wide("One"));
  set_values(one.get(), Names(1, 1), "fifteen letters");
  benchmark::RegisterBenchmark("ClusterRegQueryValue", [&](benchmark::State& state) { query(state, one.get(), value_name(1)); });
#if defined(_WIN32)
  const WindowsKey windows;
  benchmark::RegisterBenchmark("RegQueryValueExW", [&](benchmark::State& state) { windows.query(state); });
#endif

  ManyValues few(root.get(), kFew), some(root.get(), kMany / 10), many(root.get(), kMany);
  Growth query{"a key of N values: open it and query one"}, listing{"a key of N values: enumerate it"};
  for (ManyValues* values : {&few, &some, &many}) {
    query.by_size[values->count()] = {"open_and_query/" + std::to_string(values->count())};
    listing.by_size[values->count()] = {"enumerate/" + std::to_string(values->count())};
    benchmark::RegisterBenchmark("open_and_query", [&root, values](benchmark::State& state) {
      open_and_query(state, root.get(), values->name());
    })->Arg(values->count())->Unit(benchmark::kMicrosecond);
    benchmark::RegisterBenchmark("enumerate", [&root, values](benchmark::State& state) {
      enumerate(state, root.get(), values->name(), values->count());
    })->Arg(values->count())->Unit(benchmark::kMillisecond)->Repetitions(5);
  }
  benchmark::RegisterBenchmark("enumerate_in_memory", [&](benchmark::State& state) {
    enumerate_in_memory(state, root.get(), many.name());
  })->Unit(benchmark::kMillisecond)->Iterations(1)->Repetitions(1);
  return run_figures(argc, argv, figures(), {query, listing});
}
