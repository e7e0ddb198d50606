#pragma once
// A copy of a store in memory, as a test opens it.
#include <gtest/gtest.h>

#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

#include "../../files.hpp"
#include "../remote/served.hpp"
#include "replica/replica.hpp"
#include "store/copy/copy_store.hpp"
#include "store/memory/memory_owners.hpp"
#include "store/open.hpp"

namespace clus::store::test {

using clus::test::Folder;

inline constexpr const char* kKinds[] = {"copy", "remote"};
inline constexpr const char* kSharedKind = "copy";
inline constexpr int kMany = 5'000;    // writes that take a moment
inline constexpr unsigned kSeeds = 8;  // of random tests

inline constexpr std::int64_t kLongEnough_ms = 60'000;  // for a slow machine; nothing waits so long when all is well

inline std::string state_in(const Folder& folder) { return clus::test::utf8(folder / "state"); }

// Returns when the copy is current.
inline std::unique_ptr<Replica> follow(Store& origin, const std::string& folder, const ReplicaOptions& options = {}) {
  auto replica = start_replica(origin, folder, options);
  if (!replica) throw std::runtime_error("the replica does not start: " + std::to_string(to_win32(replica.error())));
  EXPECT_TRUE((*replica)->wait(1, kLongEnough_ms));
  return *std::move(replica);
}

// A way to change a store that ends with the test, not with its user.
inline std::shared_ptr<Store> to(Store& store) { return {std::shared_ptr<void>(), &store}; }

struct Fixture {
  explicit Fixture(const std::string& kind, Kept kept = {})
      : replica(follow(*origin.store, state_in(folder), {.kept = kept})),
        served(kind == "remote" ? std::make_unique<Served>(*replica, state_in(folder), *origin.owners) : nullptr),
        opened(open_again()) {}

  // The same state once more, as another process opens it.
  Opened open_again() const {
    if (served) return served->open();
    return {make_copy_store(state_in(folder), to(replica->origin())), make_memory_owners()};
  }

  // Returns when what is not Kept is forgotten, which the copy does by itself.
  void forget() {}

  const Folder folder;
  const Opened origin = open_memory();
  const std::unique_ptr<Replica> replica;
  const std::unique_ptr<Served> served;
  Opened opened;
};

}  // namespace clus::store::test
