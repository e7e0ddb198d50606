#include "runner/network/hosts_file.hpp"

#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <thread>

#include "../../files.hpp"
#include "base/cause.hpp"
#include "two_machines.hpp"

namespace clus::runner::network {
namespace {

namespace fs = std::filesystem;

const std::string kLocalhost = "127.0.0.1 localhost\n";
const std::string kWebLine = "10.0.0.5\tweb\t# by clusnode\n";

std::string block_of(const std::string& lines) {
  return "# BEGIN clusapi: the names of clusters. clusnode rewrites these lines.\n" + lines + "# END clusapi\n";
}

class Hosts : public testing::Test {
 protected:
  std::string text() const {
    std::ifstream input(file_);
    return {std::istreambuf_iterator<char>(input), {}};
  }

  struct stat facts() const {
    struct stat result {};
    EXPECT_EQ(::stat(file_.c_str(), &result), 0);
    return result;
  }

  // Returns false if that takes a privilege which the test lacks.
  static bool with_own_mounts(const std::function<void()>& act) {
    bool may = false;
    std::thread([&] {
      may = ::unshare(CLONE_NEWNS) == 0 && ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0;
      if (may) act();
    }).join();
    return may;
  }

  const test::Folder folder_;
  const fs::path file_ = folder_.write("hosts", kLocalhost);
  HostsFile hosts_{file_};
  const NameGrant web_{.label = "web", .addresses = {ip("10.0.0.5")}};
  const NameGrant db_{.label = "db", .addresses = {ip("fd00::6"), ip("10.0.0.6")}};
};

TEST_F(Hosts, HasABlockOnlyWhileThereAreNames) {
  ASSERT_TRUE(hosts_.write({web_, db_}));
  EXPECT_EQ(text(), kLocalhost + block_of("10.0.0.6\tdb\t# by clusnode\nfd00::6\tdb\t# by clusnode\n" + kWebLine));
  ASSERT_TRUE(hosts_.write({}));
  EXPECT_EQ(text(), kLocalhost);
  EXPECT_EQ(std::distance(fs::directory_iterator(folder_.path()), {}), 1);
}

TEST_F(Hosts, IsNotWrittenWhenItHasTheNames) {
  folder_.write("hosts", kLocalhost + block_of(kWebLine) + "10.0.0.9 later");
  const auto before = facts().st_ino;
  ASSERT_TRUE(hosts_.write({web_, web_}));
  EXPECT_EQ(facts().st_ino, before);
}

TEST_F(Hosts, KeepsForeignLinesWhereverTheyAre) {
  std::string damaged = block_of("10.0.0.7 inside\r\n10.0.0.8\told\t# by clusnode\n");
  damaged.resize(damaged.find("# END"));
  folder_.write("hosts", kLocalhost + damaged + "\n10.0.0.9 unfinished");
  ASSERT_TRUE(hosts_.write({web_}));
  EXPECT_EQ(text(), kLocalhost + block_of(kWebLine) + "10.0.0.7 inside\r\n\n10.0.0.9 unfinished");
}

TEST_F(Hosts, BeginsItsBlockOnANewLine) {
  folder_.write("hosts", "127.0.0.1 localhost");
  ASSERT_TRUE(hosts_.write({web_}));
  EXPECT_EQ(text(), kLocalhost + block_of(kWebLine));
}

TEST_F(Hosts, LeavesOutANameThatAForeignLineHas) {
  const std::string foreign = "10.1.1.1 other\tDB# web\n# 10.1.1.2 web\n10.1.1.3 website\n";
  folder_.write("hosts", foreign);
  ASSERT_TRUE(hosts_.write({web_, db_}));
  EXPECT_EQ(text(), foreign + block_of(kWebLine));
}

TEST_F(Hosts, KeepsModeOwnerAndLinks) {
  const uid_t owner = ::chown(file_.c_str(), 12, 34) == 0 ? 12 : ::geteuid();
  fs::permissions(file_, fs::perms{0664});
  fs::create_symlink(file_, folder_ / "link");
  ASSERT_TRUE(HostsFile(folder_ / "link").write({web_}));
  EXPECT_EQ(text(), kLocalhost + block_of(kWebLine));
  EXPECT_EQ(facts().st_mode & 07777, 0664U);
  EXPECT_EQ(facts().st_uid, owner);
  fs::create_hard_link(file_, folder_ / "twin");
  ASSERT_TRUE(HostsFile(folder_ / "twin").write({}));
  EXPECT_EQ(text(), kLocalhost);
}

TEST_F(Hosts, IsMadeForAllToReadWhenItIsMissing) {
  fs::remove(file_);
  ASSERT_TRUE(hosts_.write({}));
  EXPECT_FALSE(fs::exists(file_));
  ASSERT_TRUE(hosts_.write({web_}));
  EXPECT_EQ(facts().st_mode & 07777, 0644U);
}

TEST_F(Hosts, RefusesALabelThatIsNone) {
  EXPECT_EQ(hosts_.write({{.label = "a\n10.0.0.1 b", .addresses = web_.addresses}}).error(), Error::InvalidName);
  EXPECT_EQ(text(), kLocalhost);
}

TEST_F(Hosts, IsWrittenInPlaceWhereItIsAMount) {
  const bool may = with_own_mounts([&] {
    const std::string inside = folder_.write("inside", "");
    ASSERT_EQ(::mount(file_.c_str(), inside.c_str(), nullptr, MS_BIND, nullptr), 0);
    ASSERT_TRUE(HostsFile(inside).write({web_, db_}));
    ASSERT_TRUE(HostsFile(inside).write({web_}));
    ASSERT_EQ(::mount(nullptr, inside.c_str(), nullptr, MS_BIND | MS_REMOUNT | MS_RDONLY, nullptr), 0);
    EXPECT_EQ(HostsFile(inside).write({}).error(), Error::WriteFault);
    EXPECT_NE(cause::kept_for(Error::WriteFault).find(inside), std::string::npos);
  });
  if (!may) GTEST_SKIP() << "mounts take root";
  EXPECT_EQ(text(), kLocalhost + block_of(kWebLine));
}

TEST_F(Hosts, LosesNothingOnAFullDisk) {
  const bool may = with_own_mounts([&] {
    ASSERT_EQ(::mount("full", folder_.path().c_str(), "tmpfs", 0, "nr_blocks=1"), 0);
    const std::string old = std::string(static_cast<std::size_t>(::getpagesize()) - 10, '#') + '\n';
    folder_.write("hosts", old);
    EXPECT_EQ(hosts_.write({web_}).error(), Error::DiskFull);
    fs::create_hard_link(file_, folder_ / "twin");  // which is written in place
    EXPECT_EQ(hosts_.write({web_}).error(), Error::DiskFull);
    EXPECT_EQ(text(), old);
    ::umount(folder_.path().c_str());
  });
  if (!may) GTEST_SKIP() << "mounts take root";
}

}  // namespace
}  // namespace clus::runner::network
