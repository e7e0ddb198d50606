// Workers.
#include <atomic>

#include "fixture.hpp"

namespace clus::test {
namespace {

using Count = std::atomic<int>;

DWORD WINAPI work_until_told(PCLUS_WORKER worker, void* ended) {
  if (wait_until([&] { return ClusWorkerCheckTerminate(worker); }, 60'000)) ++*static_cast<Count*>(ended);
  return 0;
}

DWORD WINAPI work_until_released(PCLUS_WORKER, void* released) {
  return wait_until([&] { return *static_cast<Count*>(released) != 0; }, 60'000);
}

DWORD WINAPI terminate_itself(PCLUS_WORKER worker, void* ended) {
  ClusWorkerTerminate(worker);
  return work_until_told(worker, ended);
}

TEST(ResutilsWorkers, are_terminated_before_they_begin_and_used_again) {
  CLUS_WORKER worker = {};
  Count ended = 0;
  ClusWorkerTerminate(&worker);
  for (int round = 1; round <= 3; ++round) {
    ASSERT_OK(ClusWorkerCreate(&worker, work_until_told, &ended));
    EXPECT_FALSE(ClusWorkerCheckTerminate(&worker));
    std::thread beside([&] { ClusWorkerTerminate(&worker); });
    ClusWorkerTerminate(&worker);
    EXPECT_EQ(ended, round);
    beside.join();
    EXPECT_EQ(worker.hThread, nullptr);
  }
  ASSERT_OK(ClusWorkerCreate(&worker, terminate_itself, &ended));
  ASSERT_OK(ClusWorkerTerminateEx(&worker, INFINITE, TRUE));
  EXPECT_EQ(ended, 4);
  EXPECT_CODE(ClusWorkerCreate(&worker, nullptr, nullptr), 87);
}

TEST(ResutilsWorkers, that_do_not_end_in_time_can_be_waited_for_again) {
  CLUS_WORKER slow = {}, quick = {};
  PCLUS_WORKER workers[] = {&slow, &quick};
  Count released = 0, ended = 0;
  ASSERT_OK(ClusWorkerCreate(&slow, work_until_released, &released));
  ASSERT_OK(ClusWorkerCreate(&quick, work_until_told, &ended));
  EXPECT_CODE(ClusWorkerTerminateEx(&quick, 5, TRUE), 258);
  EXPECT_CODE(ClusWorkersTerminate(workers, 2, 0, TRUE), 258);
  EXPECT_FALSE(ClusWorkerCheckTerminate(&quick));
  EXPECT_CODE(ClusWorkersTerminate(workers, 2, 5, FALSE), 258);
  EXPECT_TRUE(ClusWorkerCheckTerminate(&quick));
  released = 1;
  EXPECT_CODE(ClusWorkersTerminate(workers, 2, INFINITE, TRUE), 0);
  EXPECT_EQ(ended, 1);
}

TEST(ResutilsWorkers, that_are_created_during_a_terminate_are_told_to_end) {
  struct Pair {
    CLUS_WORKER first = {}, second = {};
    Count ended = 0;
    static DWORD WINAPI start_second(PCLUS_WORKER worker, void* given) {
      auto& pair = *static_cast<Pair*>(given);
      work_until_told(worker, &pair.ended);
      return ClusWorkerCreate(&pair.second, work_until_told, &pair.ended);
    }
  } pair;
  PCLUS_WORKER workers[] = {&pair.first, &pair.second};
  ASSERT_OK(ClusWorkerCreate(&pair.first, Pair::start_second, &pair));
  EXPECT_CODE(ClusWorkersTerminate(workers, 2, INFINITE, FALSE), 0);
  EXPECT_EQ(pair.ended, 2);
}

}  // namespace
}  // namespace clus::test
