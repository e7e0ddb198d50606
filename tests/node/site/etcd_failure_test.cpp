// The lines are as etcd 3.4 and 3.5 print them, without their times and places.
#include "node/site/etcd_failure.hpp"

#include "played_etcd.hpp"

namespace clus::node {
namespace {

class Troubles : public PlayedEtcd {
 protected:
  std::string finding(const std::vector<std::string>& lines) const {
    EtcdOutput output;
    for (const std::string& line : lines) output.take(line);
    output.take(R"({"level":"warn","msg":"stopped remote peer"})");
    const auto trouble = diagnose(output.last_words(), files_, settings_);
    return trouble ? trouble->text() : "unknown: " + output.last_words();
  }
};

TEST_F(Troubles, are_told_by_the_line_that_ends_etcd) {
  const std::pair<std::vector<std::string>, std::string> rows[] = {
      {{R"({"level":"fatal","msg":"failed to save state","error":"write member/wal: no space left on device"})"},
       "is full"},
      {{R"({"level":"fatal","msg":"discovery failed","error":"listen tcp :3345: bind: address already in use"})"},
       "3344 or 3345"},
      {{R"({"level":"panic","msg":"failed to open database","error":"open db: permission denied"})"}, "chown"},
      {{R"({"level":"panic","msg":"failed to open database","error":"invalid database"})"}, "is damaged"},
      {{R"({"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"})"}, "is damaged"},
      {{"unexpected fault address 0x7f", "fatal error: fault", "[signal SIGBUS: bus error]"}, "is damaged"},
      {{"panic: tocommit(15) is out of range [lastIndex(8)]. Was the raft log corrupted, truncated, or lost?"},
       "was rolled back"},
      {{R"({"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"})"},
       "removed from its site"},
      {{R"({"level":"fatal","msg":"invalid downgrade; server version is lower than determined cluster version",)"
        R"("determined-cluster-version":"3.5"})"},
       "cluster version 3.5"},
      {{R"({"level":"warn","msg":"slow","error":"no space left on device"})", "panic: news", "", "goroutine 1:"},
       "unknown: panic: news"},
  };
  for (const auto& [lines, said] : rows) EXPECT_TRUE(says(finding(lines), said));
}

TEST_F(Troubles, with_a_flag_name_the_flag_and_not_the_usage) {
  EtcdOutput output;
  EXPECT_NE(output.take("flag provided but not defined: -pre-vote"), "");
  for (const char* line : {"Usage:", "  etcd [flags]", "\t"}) EXPECT_EQ(output.take(line), "");
  EXPECT_TRUE(says(diagnose(output.last_words(), files_, settings_).value_or(EtcdFailure{}).text(), "-pre-vote"));
}

TEST_F(Troubles, do_not_include_a_repeated_compaction) {
  const std::string start = R"({"level":"warn","msg":"failed to apply request","error":"mvcc: required revision )";
  EXPECT_EQ(EtcdOutput().take(start + R"(has been compacted"})"), "");
  EXPECT_NE(EtcdOutput().take(start + R"(is a future revision"})"), "");
}

TEST_F(Troubles, with_data_have_a_remedy_that_fits_the_number_of_voters) {
  EXPECT_TRUE(says(missing_data(files_, settings_).remedy, "clusnode restore"));
  settings_.roster.admit({.name = "n2", .id = "2", .host = "host2", .port = 4000});
  EXPECT_TRUE(says(missing_data(files_, settings_).remedy, "clusnode leave --force"));
  settings_.roster.admit({.name = "n3", .id = "3", .host = "host3"});
  EXPECT_TRUE(says(missing_data(files_, settings_).remedy,
                   "\"clusnode leave\" on this machine, and join again: \"clusnode join host2:4000 --name n1\""));
}

TEST_F(Troubles, reach_other_processes_while_one_folder_cannot_be_written) {
  folder_.write("run", "");
  publish_trouble(files_, "first");
  EXPECT_EQ(member_trouble(files_), "first");
  remove(folder_ / "run");
  publish_trouble(files_, "second");
  EXPECT_EQ(member_trouble(files_), "second");
  publish_trouble(files_, {});
  EXPECT_EQ(member_trouble(files_), "");
}

}  // namespace
}  // namespace clus::node
