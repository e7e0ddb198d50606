#include "runner/permissions/ownership.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include "own_folder.hpp"

namespace clus::runner {
namespace {

class Ownership : public testing::Test {
 protected:
  static std::string judged(const std::string& path, uid_t owner = 0) {
    const auto flaw = flaw_of_path(path, owner);
    return !flaw ? "safe" : flaw->is_missing ? "missing" : flaw->why;
  }
  bool blames(const std::string& path, const std::string& culprit) const {
    return judged(top / path).find('"' + top / culprit + '"') != std::string::npos;
  }
  void link(const std::string& name, const std::string& target) const {
    std::filesystem::create_symlink(target, top / name);
  }

  OwnFolder top;
};

TEST_F(Ownership, AFileIsSafeUntilItsGroupOrOthersCanWrite) {
  EXPECT_EQ(judged(top.file("f")), "safe");
  EXPECT_EQ(judged("/"), "safe");
  for (const mode_t mode : {0775, 0757, 01777}) {
    top.file("f", "", mode);
    EXPECT_TRUE(blames("f", "f")) << mode;
  }
}

TEST_F(Ownership, EachFolderAboveCounts) {
  top.folder("open", 0775);
  top.folder("open/closed");
  top.file("open/closed/f");
  EXPECT_TRUE(blames("open/closed/f", "open"));
}

TEST_F(Ownership, ALinkCountsWhereItLiesAndWhereItLeads) {
  top.folder("open", 0777);
  top.folder("a");
  top.folder("a/b");
  top.file("a/f");
  top.file("open/f");
  link("good", "a/b");
  link("bad", top / "open/f");
  link("open/back", "../a/f");
  link("through", "open/back");
  link("circle", "circle");
  EXPECT_EQ(judged(top / "good/../f"), "safe");
  EXPECT_TRUE(blames("bad", "open"));
  EXPECT_TRUE(blames("through", "open"));
  EXPECT_TRUE(blames("circle", "circle"));
}

TEST_F(Ownership, AStickyFolderIsOnlyPassedThrough) {
  top.folder("sticky", 01777);
  EXPECT_EQ(judged(top.file("sticky/f")), "safe");
  EXPECT_TRUE(blames("sticky", "sticky"));
  EXPECT_TRUE(blames("sticky/none", "sticky"));
  std::filesystem::create_hard_link(top.file("g"), top / "sticky/g");
  EXPECT_TRUE(blames("sticky/g", "sticky"));
  EXPECT_EQ(judged(top / "none"), "missing");
}

TEST_F(Ownership, WhatAnotherUserOwnsIsSafeOnlyForThatUser) {
  constexpr uid_t kOther = 4'321;
  if (::chown(top.folder("home").c_str(), kOther, 0) != 0) GTEST_SKIP() << "it takes root";
  top.file("home/f");
  EXPECT_TRUE(blames("home/f", "home"));
  EXPECT_EQ(judged(top / "home/f", kOther), "safe");
  top.folder("sticky", 01777);
  link("sticky/link", top.file("f"));
  ASSERT_EQ(::lchown((top / "sticky/link").c_str(), kOther, 0), 0);
  EXPECT_TRUE(blames("sticky/link", "sticky/link"));
}

}  // namespace
}  // namespace clus::runner
