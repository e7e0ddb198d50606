// A machine's copy of a shared state beside a state folder: what a read costs, what a change costs that the copy has when it
// returns, and how soon a new program reads. The origin is a state folder, too, whose changes wait for the disk as those of a
// shared one do.
#include <memory>
#include <stdexcept>
#include <string>

#include "../tests/files.hpp"
#include "figure.hpp"
#include "replica/replica.hpp"
#include "store/copy/copy_store.hpp"
#include "store/open.hpp"

using namespace clus::bench;
namespace store = clus::store;

namespace {

constexpr int kResources = 10'000;

template <class T>
T checked(clus::Result<T> result) {
  if (!result) throw std::runtime_error("error " + std::to_string(to_win32(result.error())));
  return *std::move(result);
}

std::string resource(int number) { return "resource/" + std::to_string(number); }

void fill(store::Store& origin) {
  store::Txn txn;
  for (int i = 0; i < kResources; ++i) txn.then.emplace_back(store::Put{resource(i), std::string(400, 'v')});
  checked(origin.txn(txn));
}

void reads(benchmark::State& state, store::Store& from) {
  constexpr int kStep = 7'919;  // so that neighbours are on other pages
  int next = 0;
  for (auto each : state) {
    (void)each;
    next = (next + kStep) % kResources;
    if (checked(from.range({.key = resource(next)})).count != 1) return state.SkipWithError("a resource is missing");
  }
}

void changes(benchmark::State& state, store::Store& through) {
  int value = 0;
  for (auto each : state) {
    (void)each;
    checked(through.txn({.then = {store::Put{"changes", std::to_string(++value)}}}));
  }
}

}  // namespace

int main(int argc, char** argv) {
  const clus::test::Folder folder;
  const std::string copy = clus::test::utf8(folder / "copy");
  const auto origin = checked(store::open_sqlite(clus::test::utf8(folder / "state"))).store;
  fill(*origin);
  const auto replica = checked(store::start_replica(*origin, copy));
  if (!replica->wait(2, 60'000)) throw std::runtime_error("there is no copy");
  const std::shared_ptr<store::Store> writes(std::shared_ptr<void>(), &replica->origin());
  const auto copied = store::make_copy_store(copy, writes);

  add_benchmark("read of a state folder", [&](benchmark::State& state) { reads(state, *origin); });
  add_benchmark("read of a copy", [&](benchmark::State& state) { reads(state, *copied); });
  add_benchmark("change", [&](benchmark::State& state) { changes(state, *origin); })->UseRealTime();
  add_benchmark("change that the copy has", [&](benchmark::State& state) { changes(state, *copied); })->UseRealTime();
  add_benchmark("open a copy and read", [&](benchmark::State& state) {
    for (auto each : state) {
      (void)each;
      checked(store::make_copy_store(copy, writes)->range({.key = resource(1)}));
    }
  })->UseRealTime();
  constexpr double kOpen_ns = 20e6;
  return run_figures(
      argc, argv,
      {{.text = "read of a copy / of a state folder",
        .measured = {"read of a copy"},
        .peer = {"read of a state folder"}},
       {.text = "change that the copy has / bare change", .measured = {"change that the copy has"}, .peer = {"change"}},
       {.text = "open a copy of 10,000 resources and read one / 20 ms",
        .measured = {"open a copy and read"},
        .limit_ns = kOpen_ns}});
}
