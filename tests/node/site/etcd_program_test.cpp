#include "node/site/etcd_program.hpp"

#include <cstdlib>

#include "node/site/member.hpp"
#include "played_etcd.hpp"

namespace clus::node {
namespace {

class EtcdPrograms : public PlayedEtcd {
 protected:
  ~EtcdPrograms() override {
    ::setenv("PATH", path_.c_str(), 1);
    for (const char* name : {"ETCD_CONFIG_FILE", "ETCD_QUOTA_BACKEND_BYTES"}) ::unsetenv(name);
  }

  Command prepare() const { return prepare_member(files_, settings_, keys_); }

  // Returns what the script has written into the file "seen".
  std::string run_once() const {
    Member member(prepare());
    EXPECT_TRUE(soon(std::chrono::minutes(1), [&] { return member.has_ended(); }));
    return read_file(files_.data() / "seen").value_or("");
  }

  const std::string path_ = std::getenv("PATH");
};

TEST_F(EtcdPrograms, in_the_path_are_remembered_with_their_folder) {
  ::setenv("PATH", (folder_.path().string() + ':' + path_).c_str(), 1);
  settings_.etcd = "etcd";
  settle_etcd(settings_, {});
  EXPECT_EQ(settings_.etcd, folder_ / "etcd");
}

TEST_F(EtcdPrograms, that_are_missing_matter_only_to_a_voter) {
  settings_.etcd = folder_ / "missing";
  EXPECT_TRUE(says(refusal_of([&] { settle_etcd(settings_, {}); }), "etcd-server"));
  settings_.self.votes = false;
  EXPECT_NO_THROW(settle_etcd(settings_, {}));
}

TEST_F(EtcdPrograms, that_cannot_work_are_refused_by_name) {
  install("3.3.25");
  EXPECT_TRUE(says(refusal_of([&] { prepare(); }), settings_.etcd + " is etcd 3.3.25"));
  install("unknown");
  EXPECT_TRUE(says(refusal_of([&] { prepare(); }), "It printed \"etcd Version: unknown\""));
}

TEST_F(EtcdPrograms, below_the_minimum_go_on_only_where_they_are_in_use) {
  install("3.4.21");
  EXPECT_TRUE(says(refusal_of([&] { prepare(); }), "3.4.22 or newer"));
  write_file(started_version_file(files_), "3.4.21\n", 0644);
  EXPECT_NO_THROW(prepare());
  EXPECT_TRUE(says(refusal_of([&] { settle_etcd(settings_, {}); }), "3.4.22 or newer"));
  install("3.5.5");
  EXPECT_TRUE(says(refusal_of([&] { prepare(); }), "3.5.6 or newer"));
}

TEST_F(EtcdPrograms, that_skip_a_version_are_refused_at_every_start) {
  prepare();
  install("3.6.4");
  for (int start = 0; start < 2; ++start) EXPECT_TRUE(says(refusal_of([&] { prepare(); }), "last ran etcd 3.4.23"));
  EXPECT_NO_THROW(prepare_member(files_, settings_, keys_, FirstStart{"n1=url", true}));
}

TEST_F(EtcdPrograms, get_the_quota_and_no_other_setting_from_the_environment) {
  ::setenv("ETCD_CONFIG_FILE", "other.yml", 1);
  ::setenv("ETCD_QUOTA_BACKEND_BYTES", "123", 1);
  install("3.4.23", "env | grep ETCD >seen");
  EXPECT_EQ(run_once(), "ETCD_QUOTA_BACKEND_BYTES=123\n");
}

TEST_F(EtcdPrograms, without_a_unix_socket_are_asked_on_loopback) {
  install("3.4.23", "echo \"$@\" >seen");
  EXPECT_TRUE(says(run_once(), "unix://"));
  EXPECT_EQ(members_for_daemon(files_, settings_, {}).front().socket, files_.member_socket());
  install("3.4.30", "echo \"$@\" >seen");
  EXPECT_FALSE(says(run_once(), "unix://"));
  EXPECT_EQ(net::text_of(members_for_daemon(files_, settings_, {}).front()), "127.0.0.1:3344");
}

}  // namespace
}  // namespace clus::node
