#include "model/hosting/journal.hpp"

#include <fstream>

#include "../../files.hpp"
#include "base/log.hpp"
#include "hosted.hpp"
#include "model/groups/explanations.hpp"

namespace clus::model::test {
namespace {

class Journal : public Hosted {
 protected:
  using Lines = std::vector<std::string>;

  Journal() {
    EXPECT_TRUE(log::open({.file = clus::test::utf8(folder_ / "log")}));
    EXPECT_TRUE(online_group(context_, cluster_, group_, {}));
  }
  ~Journal() override { log::close(); }

  // Returns what was logged about the cluster, without the beginning of each line.
  Lines logged() {
    Lines lines;
    std::ifstream file(folder_ / "log");
    for (std::string line; std::getline(file, line);)
      if (const std::size_t at = line.find("C1: "); at != std::string::npos) lines.push_back(line.substr(at + 4));
    return lines;
  }

  clus::test::Folder folder_;
};

TEST_F(Journal, has_each_failure_restart_and_move_with_its_reason) {
  set_faults({{.number = 7, .id = app_, .step = faults::Step::Start, .nodes = {"N1"}, .status = Error::GenFailure}});
  ASSERT_TRUE(fail_resource(context_, cluster_, app_, Error::ResourceFailed));
  pass(10'000);
  ASSERT_TRUE(take_nodes_down(context_, cluster_, {2}));
  pass(1);
  Lines lines = logged();
  EXPECT_EQ(std::erase_if(lines, [](const std::string& line) { return line.starts_with("Node N2 left unex"); }), 1U);
  std::erase_if(
      lines, [](const std::string& line) { return line.starts_with("Group \"") && !line.starts_with("Group \"Web"); });
  EXPECT_EQ(
      lines,
      (Lines{"Resource \"App\" failed on N1 with ERROR_RESOURCE_FAILED (5038). A program called FailClusterResource.",
             "Resource \"App\" is restarted on N1, because it failed with ERROR_RESOURCE_FAILED (5038).",
             "Resource \"App\" failed to come online on N1 with ERROR_GEN_FAILURE (31). " +
                 faults::origin_of({.fault = 7}),
             "Group \"Web\" moved from N1 to N2, because resource \"App\" failed with ERROR_GEN_FAILURE (31).",
             "Group \"Web\" moved from N2 to N3, because N2 was lost."}));
}

TEST_F(Journal, has_an_event_once_when_its_transaction_is_repeated_or_its_answer_is_lost) {
  const unsigned commits = store_.commits;
  store_.lost_before = commits + 1;
  store_.lost_after = commits + 2;
  ASSERT_TRUE(move_group(context_, cluster_, group_, {.node = 2}));
  EXPECT_EQ(store_.commits, commits + 2);
  EXPECT_EQ(logged(), Lines{"Group \"Web\" moved from N1 to N2, because a program requested it."});
}

TEST_F(Journal, has_nothing_of_a_change_that_the_store_refuses) {
  store_.refused = store_.commits + 1;
  EXPECT_EQ(move_group(context_, cluster_, group_, {.node = 2}).error(), Error::DiskFull);
  EXPECT_EQ(logged(), Lines{});
}

TEST_F(Journal, has_a_move_that_is_given_up) {
  set_faults({{.id = app_, .step = faults::Step::Stop, .status = Error::GenFailure},
              {.id = app_, .step = faults::Step::Terminate, .status = Error::GenFailure}});
  EXPECT_EQ(move_group(context_, cluster_, group_, {.node = 2}).error(), Error::ResourceFailed);
  EXPECT_EQ(logged().back(), "Group \"Web\" stays on N1, because a resource could not be terminated.");
}

TEST_F(Journal, leaves_the_culprit_of_the_last_move_and_the_restart_after_the_last_failure) {
  set_faults({{.id = app_, .step = faults::Step::Start, .nodes = {"N1"}, .status = Error::GenFailure}});
  for (int i = 0; i < 2; ++i) {
    ASSERT_TRUE(fail_resource(context_, cluster_, app_, Error::ResourceFailed));
    pass(10'000);
  }
  const auto told = [&](Topic topic) { return explanation_of(context_, cluster_, {.id = group_}, topic)->text; };
  EXPECT_EQ(told(Topic::LastMove),
            "Group \"Web\" moved from N1 to N2, because resource \"App\" failed with ERROR_GEN_FAILURE (31).");
  EXPECT_TRUE(told(Topic::LastFailure).ends_with(" It was restarted 500 ms later."));
}

TEST_F(Journal, names_the_timeout_that_has_ended_an_order) {
  set_faults({{.id = app_, .step = faults::Step::Stop, .hangs = true}});
  EXPECT_EQ(offline_group(context_, cluster_, group_).error(), Error::IoPending);
  pass(180'000);
  EXPECT_EQ(logged(),
            Lines{"Resource \"App\" failed to go offline on N1 with ERROR_TIMEOUT (1460). It did not report within its "
                  "PendingTimeout of 180000 ms. Raise this property if it needs longer."});
}

}  // namespace
}  // namespace clus::model::test
