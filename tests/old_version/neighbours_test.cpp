// A program with the library of commit 6cacc0e and one with today's use the same state at the same time.
#include <gtest/gtest.h>

#include <array>
#include <memory>
#include <sstream>

#include "../files.hpp"
#include "program.hpp"

namespace clus::old_version {
namespace {

enum Version { Old, New };
constexpr std::array kBoth = {Old, New};
constexpr std::array<const char*, 2> kNames = {"old", "new"};

Version other_than(Version version) { return version == Old ? New : Old; }

std::string release_of(Version version) { return version == Old ? "6cacc0e" : ""; }

// The parameter is the version that creates the state.
class Neighbours : public testing::TestWithParam<Version> {
 protected:
  void SetUp() override {
    if (!is_built(release_of(Old))) GTEST_SKIP() << "no old library: see old_version.library_6cacc0e";
    start(GetParam(), "create");
    start(other_than(GetParam()), "open");
  }
  void start(Version version, const std::string& how) {
    programs_[version] = std::make_unique<Program>(release_of(version), state_, kNames[version]);
    EXPECT_EQ(program(version).ask(how), "ok") << kNames[version];
  }
  Program& program(Version version) { return *programs_[version]; }

  // What each version reads that comes when all others have ended.
  void expect_left(const std::string& who, const std::string& what) {
    for (auto& program : programs_) program.reset();
    for (const Version version : kBoth) {
      Program later(release_of(version), state_, "later");
      EXPECT_EQ(later.ask("open"), "ok");
      EXPECT_EQ(later.ask("has " + who), what) << "read by the " << kNames[version] << " one";
    }
  }

  const test::Folder folder_;
  const std::string state_ = test::utf8(folder_ / "state");
  std::array<std::unique_ptr<Program>, 2> programs_;
};
INSTANTIATE_TEST_SUITE_P(state_created_by, Neighbours, testing::ValuesIn(kBoth),
                         [](const auto& row) { return kNames[row.param]; });

TEST_P(Neighbours, see_each_others_writes_at_once_and_are_told_of_them) {
  for (unsigned i = 1; i <= 20; ++i) {
    for (const Version writer : kBoth) {
      const std::string who = kNames[writer], count = std::to_string(i);
      Program& reader = program(other_than(writer));
      ASSERT_EQ(program(writer).ask("write 1"), "ok") << who;
      ASSERT_EQ(reader.ask("has " + who), count + " " + count);
      ASSERT_EQ(reader.ask("told " + who + " " + count), "ok");
    }
  }
}

TEST_P(Neighbours, lose_nothing_when_they_write_at_once) {
  for (const Version version : kBoth) program(version).tell("write 200");
  for (const Version version : kBoth) ASSERT_EQ(program(version).line(), "ok") << kNames[version];
  for (const Version reader : kBoth) {
    for (const std::string who : kNames) {
      EXPECT_EQ(program(reader).ask("told " + who + " 200"), "ok") << who << ", told to " << kNames[reader];
      EXPECT_EQ(program(reader).ask("has " + who), "200 200") << kNames[reader];
    }
  }
  expect_left("old", "200 200");
  expect_left("new", "200 200");
}

TEST_P(Neighbours, go_on_when_one_is_killed) {
  for (const Version killed : kBoth) {
    const std::string who = std::string(kNames[killed]) + "victim";
    Program victim(release_of(killed), state_, who);
    ASSERT_EQ(victim.ask("open"), "ok");
    victim.tell("flood");
    ASSERT_EQ(program(other_than(killed)).ask("write 50"), "ok") << "while the other writes, too";
    unsigned acknowledged = 0;
    while (acknowledged < 20) acknowledged = static_cast<unsigned>(std::stoul(victim.line()));
    victim.kill();
    for (std::string line = victim.line(); !line.empty(); line = victim.line())
      acknowledged = static_cast<unsigned>(std::stoul(line));

    for (const Version version : kBoth) {
      ASSERT_EQ(program(version).ask("write 10"), "ok") << kNames[version] << " after " << who << " was killed";
      unsigned values = 0, groups = 0;
      std::istringstream(program(version).ask("has " + who)) >> values >> groups;
      EXPECT_TRUE(values == acknowledged || values == acknowledged + 1) << values << ", not " << acknowledged;
      EXPECT_TRUE(groups == acknowledged || groups == values) << groups << ", not " << acknowledged;
    }
  }
  expect_left("old", "70 70");
  expect_left("new", "70 70");
}

}  // namespace
}  // namespace clus::old_version
