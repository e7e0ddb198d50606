#include "runner/permissions/ownership.hpp"

#include <elf.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "own_folder.hpp"
#include "runner/permissions/programs.hpp"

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

class Interpreters : public Ownership {
 protected:
  std::string judged_with(const std::string& text) const {
    const auto flaw = flaw_of_program(top.file("script", text), top / "");
    return !flaw ? "safe" : flaw->is_missing ? "missing" : flaw->why;
  }
  bool blames_open(const std::string& text) const {
    return judged_with(text).find("write to \"" + open + '"') != std::string::npos;
  }

  const std::string open = top.file("open", "", 0777);
};

TEST_F(Interpreters, CountLikeTheScript) {
  for (const char* text : {"", "no line", "#!", "#!/bin/sh\n", "#! \t/bin/sh -e \nexit", "#!/usr/bin/env sh\n"})
    EXPECT_EQ(judged_with(text), "safe") << text;
  EXPECT_TRUE(blames_open("#!" + open));
  EXPECT_TRUE(blames_open("#! " + open + " -x\n"));
  EXPECT_TRUE(blames_open("#!open\n"));
  EXPECT_EQ(judged_with("#!" + top / "none"), "missing");
}

TEST_F(Interpreters, OfInterpretersCountAndACircleEnds) {
  EXPECT_TRUE(blames_open("#!" + top.file("outer", "#!" + top.file("inner", "#!" + open))));
  EXPECT_NE(judged_with("#!" + top / "script").find("form a loop"), std::string::npos);
}

TEST_F(Interpreters, ThatEnvRunsCount) {
  EXPECT_TRUE(blames_open("#!/usr/bin/env " + open));
  EXPECT_TRUE(blames_open("#!/usr/bin/env -S A=b " + open + " -u\n"));
  EXPECT_EQ(judged_with("#!/usr/bin/env -S A=b sh -e\n"), "safe");
  EXPECT_EQ(judged_with("#!/usr/bin/env no-such-interpreter\n"), "missing");
  for (const std::string rest : {"", "-S PATH=/tmp sh", "-S -C /tmp ./sh", "-S ${SHELL}"})
    EXPECT_NE(judged_with("#!/usr/bin/env " + rest).find("Cannot determine"), std::string::npos) << rest;
}

TEST_F(Interpreters, OfBinariesCount) {
  struct Binary {
    Elf64_Ehdr header{};
    Elf64_Phdr segment{};
  } binary;
  std::copy_n(ELFMAG, SELFMAG, binary.header.e_ident);
  binary.header.e_ident[EI_CLASS] = ELFCLASS64;
  binary.header.e_phoff = sizeof binary.header;
  binary.header.e_phnum = 1;
  binary.segment.p_type = PT_INTERP;
  binary.segment.p_offset = sizeof binary;
  const std::string head(reinterpret_cast<const char*>(&binary), sizeof binary);
  EXPECT_TRUE(blames_open(head + open + '\0'));
  EXPECT_EQ(judged_with(head + top.file("closed") + '\0'), "safe");
}

}  // namespace
}  // namespace clus::runner
