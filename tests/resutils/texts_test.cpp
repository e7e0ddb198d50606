// Texts, paths and Paxos tags.
#include "fixture.hpp"

namespace clus::test {
namespace {

TEST(ResutilsTexts, are_copied_and_expanded) {
  const std::string value = "here";
  set_variable("CLUS_PLACE", &value);
  EXPECT_EQ(taken(ResUtilDupString(W(""))), "");
  EXPECT_FAILS(ResUtilDupString(nullptr), 87);
  EXPECT_EQ(taken(ResUtilExpandEnvironmentStrings(W("%CLUS_PLACE%%CLUS_PLACE% %CLUS_NONE% 5%"))),
            "herehere %CLUS_NONE% 5%");
  EXPECT_FAILS(ResUtilExpandEnvironmentStrings(nullptr), 87);
}

TEST(ResutilsTexts, a_path_is_valid_by_its_form_alone) {
  for (const char* path : {"a", "/", "/a/b/", "C:", "C:\\a b\\c.txt", "\\\\server\\share", "\\\\?\\C:\\a"})
    EXPECT_TRUE(ResUtilIsPathValid(wide(path).c_str())) << path;
  for (const std::string& path : Names{"", "//", "a//b", "C:\\\\a", "a:b:c", "/C:", "a*", "a\n", std::string(256, 'x')})
    EXPECT_FALSE(ResUtilIsPathValid(wide(path).c_str())) << path;
}

TEST(ResutilsTexts, a_tree_of_folders_is_made_unless_a_file_is_in_the_way) {
  const Folder folder;
  const std::string file = folder.write("file", "");
  for (int round = 0; round < 2; ++round)
    EXPECT_CODE(ResUtilCreateDirectoryTree(wide(utf8(folder / "a/b/c/")).c_str()), 0);
  EXPECT_TRUE(std::filesystem::is_directory(folder / "a/b/c"));
  EXPECT_CODE(ResUtilCreateDirectoryTree(wide(file).c_str()), 183);
  EXPECT_CODE(ResUtilCreateDirectoryTree(wide(file + "/below").c_str()), 183);
}

TEST(ResutilsTexts, paxos_tags_are_ordered_by_epoch_before_sequence) {
  PaxosTagCStruct older = {}, newer = {};
  newer.__padding__EpochVtable = 1;
  EXPECT_TRUE(ResUtilPaxosComparer(&older, &newer));
  EXPECT_FALSE(ResUtilLeftPaxosIsLessThanRight(&older, &newer));
  older.Sequence = 9;
  newer.Epoch_Value = 1;
  EXPECT_FALSE(ResUtilPaxosComparer(&older, &newer));
  EXPECT_TRUE(ResUtilLeftPaxosIsLessThanRight(&older, &newer));
  EXPECT_FALSE(ResUtilLeftPaxosIsLessThanRight(&newer, &older));
}

}  // namespace
}  // namespace clus::test
