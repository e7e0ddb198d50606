// The daemon and programs as processes of their own, also of another user. The origin is a state folder, which outlives them.
#include <sys/wait.h>
#include <unistd.h>

#include "../../child.hpp"
#include "../stores.hpp"

namespace clus::store::test {
namespace {

constexpr char kAnotherUser[] = "65534";

class Processes : public testing::Test {
 protected:
  class Peer : public clus::test::Child {
   public:
    Peer(const Processes& test, const std::string& role, const std::string& user = {})
        : Child(command(test, role, user)) {
      EXPECT_EQ(line(), "ok");
    }

   private:
    static std::vector<std::string> command(const Processes& test, const std::string& role, const std::string& user) {
      std::vector<std::string> words{CLUS_COPY_PEER, role, test.copy(), state_in(test.folder_)};
      if (!user.empty()) words.push_back(user);
      return words;
    }
  };

  std::string copy() const { return clus::test::utf8(folder_ / "copy"); }

  const Folder folder_;
  const std::unique_ptr<Store> origin_ = std::move(open_sqlite(state_in(folder_))->store);
  const std::unique_ptr<Store> store_ = make_copy_store(copy(), to(*origin_));
};

TEST_F(Processes, share_a_copy) {
  Peer daemon(*this, "daemon"), reader(*this, "reader");
  EXPECT_EQ(reader.ask("watch a"), "ok");
  for (int i = 0; i < 50; ++i) {
    const std::string value = std::to_string(i);
    reader.tell("next");  // waits before the change is made
    put(*store_, "a", value);
    EXPECT_EQ(reader.line(), value);
    EXPECT_EQ(reader.ask("get a"), value);
  }
}

TEST_F(Processes, of_another_user_read_and_watch_and_can_change_nothing) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can start a process of another user";
  Peer daemon(*this, "daemon");
  put(*store_, "a", "1");
  Peer reader(*this, "reader", kAnotherUser);
  EXPECT_EQ(reader.ask("get a"), "1");
  EXPECT_EQ(reader.ask("watch a"), "ok");
  reader.tell("next");
  put(*store_, "a", "2");
  EXPECT_EQ(reader.line(), "2");
  EXPECT_EQ(reader.ask("get a"), "2");
  for (const char* const file : {"cluster.db", "cluster.db-wal", "cluster.db-shm", "copy", "lock"})
    EXPECT_EQ(reader.ask(std::string("write ") + file), "refused") << file;
}

TEST_F(Processes, of_another_user_are_refused_where_the_folder_is_closed_to_them) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can start a process of another user";
  Peer daemon(*this, "daemon");
  std::filesystem::permissions(copy(), std::filesystem::perms::owner_all);
  EXPECT_EQ(Peer(*this, "reader", kAnotherUser).ask("get a"), "error 5");
}

// Who may read a file may lock it against writers.
TEST_F(Processes, of_another_user_do_not_hold_up_the_daemon) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can start a process of another user";
  auto daemon = std::make_unique<Peer>(*this, "daemon");
  put(*store_, "a", "1");
  Peer reader(*this, "reader", kAnotherUser);
  for (const char* const file : {"cluster.db", "cluster.db-wal", "cluster.db-shm", "copy"})
    EXPECT_EQ(reader.ask(std::string("lock ") + file), "ok") << file;
  const std::string large(1 << 20, 'v');
  for (int i = 0; i < 40; ++i) put(*store_, "large", large);  // so that the log begins anew
  put(*store_, "a", "2");
  EXPECT_EQ(reader.ask("get a"), "2");
  daemon->kill();
  daemon = std::make_unique<Peer>(*this, "daemon");
  put(*store_, "a", "3");
  EXPECT_EQ(reader.ask("get a"), "3");
}

TEST_F(Processes, go_on_when_a_killed_daemon_is_back) {
  auto daemon = std::make_unique<Peer>(*this, "daemon");
  put(*store_, "a", "1");
  Peer reader(*this, "reader");
  EXPECT_EQ(reader.ask("get a"), "1");
  EXPECT_EQ(reader.ask("watch a"), "ok");
  daemon->kill();
  std::string answer = reader.ask("get a");
  while (answer == "1") answer = reader.ask("get a");
  EXPECT_EQ(answer, "error 1722") << "nobody can confirm it";
  put(*origin_, "a", "2");
  daemon = std::make_unique<Peer>(*this, "daemon");
  EXPECT_EQ(reader.ask("next"), "2");
  EXPECT_EQ(reader.ask("get a"), "2");
}

TEST_F(Processes, find_a_sound_copy_after_each_death_of_the_daemon) {
  for (int round = 0; round < 20; ++round) {
    Peer daemon(*this, "daemon");
    if (round == 0) {
      EXPECT_EQ(revision(*store_), 1);  // so that it gets all changes
    }
    for (int i = 0; i < 20 + round; ++i)
      commit(*origin_,
             {.then = {Put{"a", std::to_string(i)}, Put{"b" + std::to_string(round), std::string(5'000, 'v')}}});
    ::usleep(static_cast<useconds_t>(137 * round % 1'000));
    daemon.kill();
  }
  Peer daemon(*this, "daemon");
  put(*store_, "last", "");
  EXPECT_EQ(read(*store_, everything()).kvs, read(*origin_, everything()).kvs);
  const auto theirs = *origin_->watch("a", {}, 2), ours = *store_->watch("a", {}, 2);
  for (auto batch = theirs->next(0); batch; batch = theirs->next(0)) {
    const auto copied = ours->next(0);
    ASSERT_TRUE(copied) << "revision " << batch->revision;
    EXPECT_EQ(copied->revision, batch->revision);
  }
}

TEST_F(Processes, that_are_forked_go_on_with_the_copy) {
  Peer daemon(*this, "daemon");
  put(*store_, "a", "1");
  const pid_t child = ::fork();
  if (child == 0) {
    const auto found = store_->range({.key = "a", .end = "b"});
    ::_exit(found && found->kvs.size() == 1 ? 0 : 1);
  }
  int status = -1;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
  put(*store_, "a", "2");
  EXPECT_EQ(get(*store_, "a")->value, "2");
}

}  // namespace
}  // namespace clus::store::test
