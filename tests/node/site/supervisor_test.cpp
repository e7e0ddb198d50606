// The tests give the supervisor its time.
#include "node/site/supervisor.hpp"

#include <sys/wait.h>

#include "base/log.hpp"
#include "played_etcd.hpp"

namespace clus::node {
namespace {

using std::chrono::seconds;

class Supervisors : public PlayedEtcd {
 protected:
  void look_after(seconds time) { supervisor_.look(now_ += time); }

  // Returns whether an etcd was running, once that has ended. The supervisor has not seen the end yet.
  static bool await_end() {
    siginfo_t child{};
    return ::waitid(P_ALL, 0, &child, WEXITED | WNOWAIT) == 0;
  }

  // Lets etcd end once with these words, and run from then on.
  void end_once(const std::string& words) {
    install("3.4.23", "[ ! -e ended ] || exec sleep 600\n: >ended\necho 'panic: " + words + "'\nexit 2");
    look_after(seconds(1));
    ASSERT_TRUE(await_end());
    look_after(seconds(1));
  }

  Supervisor::Clock::time_point now_{};
  Supervisor supervisor_{files_, settings_, keys_};
};

TEST_F(Supervisors, raise_no_alarm_for_a_single_end) {
  end_once("something");
  EXPECT_EQ(member_trouble(files_), "");
}

TEST_F(Supervisors, pause_longer_each_time_and_tell_a_crash_loop_once) {
  ASSERT_TRUE(log::open({.file = folder_ / "log"}));
  install("3.4.23", "echo \"panic: number $$\"; echo 'goroutine 1'; exit 2");
  std::vector<int> starts;
  for (int second = 0; second < 60; ++second) {
    look_after(seconds(1));
    if (await_end()) starts.push_back(second);
  }
  log::close();
  EXPECT_EQ(starts, (std::vector{0, 1, 3, 6, 11, 20, 37, 54}));
  EXPECT_TRUE(says(member_trouble(files_), "with the status 2. Its last message: panic: number"));
  const std::string logged = *read_file(folder_ / "log");
  EXPECT_TRUE(says(logged, "keeps exiting"));
  EXPECT_EQ(logged.find("keeps exiting"), logged.rfind("keeps exiting"));
  EXPECT_FALSE(says(logged, "goroutine"));
}

TEST_F(Supervisors, take_a_trouble_back_when_the_member_has_run_for_a_while) {
  end_once("no space left on device");
  look_after(seconds(1));
  EXPECT_TRUE(says(member_trouble(files_), "is full"));
  look_after(seconds(10));
  EXPECT_EQ(member_trouble(files_), "");
}

TEST_F(Supervisors, do_not_trust_a_member_that_was_set_back_while_it_hears_no_leader) {
  end_once("Was the raft log corrupted, truncated, or lost?");
  look_after(seconds(600));
  EXPECT_TRUE(says(member_trouble(files_), "was rolled back"));
}

TEST_F(Supervisors, tell_that_the_data_is_missing_until_the_machine_joins_again) {
  remove(files_.member_data() / "member/wal/0.wal");
  look_after(seconds(1));
  EXPECT_TRUE(says(member_trouble(files_), "is missing"));
  prepare_member(files_, settings_, keys_, FirstStart{"n1=url"});
  EXPECT_EQ(member_trouble(files_), "");
}

}  // namespace
}  // namespace clus::node
