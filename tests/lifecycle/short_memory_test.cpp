// Each allocation of a call fails in turn. What the caller is told was not made is not there.
#include <clusapi.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <cstdlib>

#include "../files.hpp"
#include "api.hpp"
#include "measure.h"
#include "store/open.hpp"

extern "C" {
void* __libc_malloc(size_t size);
void* __libc_calloc(size_t count, size_t size);
void* __libc_realloc(void* memory, size_t size);
}

namespace {

thread_local long t_left = 0;  // until the one that fails; 0: none does
thread_local bool t_failed = false;

bool fails() noexcept {
  if (t_left == 0 || --t_left > 0) return false;
  t_failed = true;
  errno = ENOMEM;
  return true;
}

}  // namespace

// The library's own, too, as on every system where a program brings an allocator.
extern "C" {
void* malloc(size_t size) noexcept { return fails() ? nullptr : __libc_malloc(size); }
void* calloc(size_t count, size_t size) noexcept { return fails() ? nullptr : __libc_calloc(count, size); }
void* realloc(void* memory, size_t size) noexcept { return fails() ? nullptr : __libc_realloc(memory, size); }
}

namespace clus::lifecycle {
namespace {

HCLUSTER form(PCWSTR name, PCWSTR node, PCLUSTER_SETUP_PROGRESS_CALLBACK callback = nullptr) {
  CREATE_CLUSTER_CONFIG config = {};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = name;
  config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  config.cNodes = 1;
  config.ppszNodeNames = &node;
  return CreateCluster(&config, callback, nullptr);
}

class ShortMemory : public testing::Test {
 protected:
  ShortMemory() {
    set_variable("CLUSAPI_STATE_DIR", test::utf8(folder_ / "state").c_str());
    cluster_ = form(CLUSAPI_TEXT("KEPT"), CLUSAPI_TEXT("N1"));
  }
  ~ShortMemory() override { CloseCluster(cluster_); }

  // `make` returns a handle or null, `open` one of what is there; `erase` deletes it and closes both.
  template <class Make, class Open, class Erase>
  static void expect_all_or_nothing(Make&& make, Open&& open, Erase&& erase) {
    int refused = 0;
    for (long nth = 1;; ++nth) {
      t_failed = false;
      t_left = nth;
      auto made = make();
      t_left = 0;
      if (!made) {
        ++refused;
        EXPECT_EQ(GetLastError(), DWORD{ERROR_NOT_ENOUGH_MEMORY}) << "allocation " << nth;
        made = open();
        EXPECT_EQ(made, nullptr) << "allocation " << nth;
      }
      if (made) erase(made);
      if (!t_failed) break;
    }
    EXPECT_GT(refused, 10) << "too few allocations fail: is this malloc() called?";
  }

  test::Folder folder_;
  HCLUSTER cluster_ = nullptr;
};

TEST(ShortMemoryAtFirstCall, is_not_taken_for_a_bad_configuration) {
  const test::Folder folder;
  set_variable("CLUSAPI_STATE_DIR", test::utf8(folder / "state").c_str());
  set_variable("CLUSAPI_CONFIG", folder.write("config.json", R"({"disks": [{"signature": 4096}]})").c_str());
  int refused = 0;
  for (long nth = 1; nth == 1 || t_failed; ++nth) {
    t_failed = false;
    t_left = nth;
    const HCLUSTER opened = OpenCluster(CLUSAPI_TEXT("C1"));
    t_left = 0;
    const DWORD error = GetLastError();
    ASSERT_EQ(opened, nullptr);
    EXPECT_NE(error, DWORD{ERROR_BAD_CONFIGURATION}) << "allocation " << nth;
    refused += error == ERROR_NOT_ENOUGH_MEMORY ? 1 : 0;
  }
  EXPECT_GT(refused, 10);
  unsetenv("CLUSAPI_CONFIG");
}

TEST(ShortMemoryOfBufferedState, leaves_no_part_of_a_commit_behind) {
  const store::Bytes value(100, 'v');
  const store::Txn change{.then = {store::Put{"row/new", value}, store::Put{"row/changed", value},
                                   store::Delete{"row/erased"}, store::Put{"row/last", value}}};
  int refused = 0;
  for (long nth = 1; nth == 1 || t_failed; ++nth) {
    const store::Opened opened = store::open_memory();
    const auto rows = [&] { return opened.store->range(store::below("row/"))->kvs; };
    ASSERT_TRUE(opened.store->txn({.then = {store::Put{"row/changed", "old"}, store::Put{"row/erased", "old"}}}));
    const auto before = rows();
    t_failed = false;
    t_left = nth;
    const Error error = opened.store->txn(change).error();
    t_left = 0;
    refused += error == Error::NotEnoughMemory ? 1 : 0;
    EXPECT_TRUE(error == Error::None ? rows().size() == 3 : rows() == before) << "allocation " << nth;
  }
  EXPECT_GT(refused, 10);
}

TEST_F(ShortMemory, leaves_no_cluster_behind) {
  for (const auto callback : {PCLUSTER_SETUP_PROGRESS_CALLBACK{}, &ignore_progress})
    expect_all_or_nothing([&] { return form(CLUSAPI_TEXT("C1"), CLUSAPI_TEXT("M1"), callback); },
                          [] { return OpenCluster(CLUSAPI_TEXT("C1")); },
                          [](HCLUSTER made) {
                            EXPECT_EQ(DestroyCluster(made, nullptr, nullptr, TRUE), DWORD{ERROR_SUCCESS});
                            CloseCluster(made);
                          });
}

TEST_F(ShortMemory, leaves_no_node_behind) {
  expect_all_or_nothing([&] { return AddClusterNode(cluster_, CLUSAPI_TEXT("N2"), nullptr, nullptr); },
                        [&] { return OpenClusterNode(cluster_, CLUSAPI_TEXT("N2")); },
                        [](HNODE made) {
                          EXPECT_EQ(EvictClusterNode(made), DWORD{ERROR_SUCCESS});
                          CloseClusterNode(made);
                        });
}

TEST_F(ShortMemory, leaves_no_group_behind) {
  expect_all_or_nothing([&] { return CreateClusterGroup(cluster_, CLUSAPI_TEXT("Web")); },
                        [&] { return OpenClusterGroup(cluster_, CLUSAPI_TEXT("Web")); },
                        [](HGROUP made) {
                          EXPECT_EQ(DeleteClusterGroup(made), DWORD{ERROR_SUCCESS});
                          CloseClusterGroup(made);
                        });
}

TEST_F(ShortMemory, leaves_no_group_set_behind) {
  expect_all_or_nothing([&] { return CreateClusterGroupSet(cluster_, CLUSAPI_TEXT("Set")); },
                        [&] { return OpenClusterGroupSet(cluster_, CLUSAPI_TEXT("Set")); },
                        [](HGROUPSET made) {
                          EXPECT_EQ(DeleteClusterGroupSet(made), DWORD{ERROR_SUCCESS});
                          CloseClusterGroupSet(made);
                        });
}

TEST_F(ShortMemory, leaves_no_resource_behind) {
  const HGROUP group = CreateClusterGroup(cluster_, CLUSAPI_TEXT("Web"));
  expect_all_or_nothing(
      [&] { return CreateClusterResource(group, CLUSAPI_TEXT("App"), CLUSAPI_TEXT("Generic Application"), 0); },
      [&] { return OpenClusterResource(cluster_, CLUSAPI_TEXT("App")); },
      [](HRESOURCE made) {
        EXPECT_EQ(DeleteClusterResource(made), DWORD{ERROR_SUCCESS});
        CloseClusterResource(made);
      });
  CloseClusterGroup(group);
}

}  // namespace
}  // namespace clus::lifecycle
