#include "runner/processes/output.hpp"

#include "ground.hpp"

namespace clus::runner::processes {
namespace {

TEST(ProcessOutput, KeepsOneOlderFileAndBoundsBoth) {
  const test::Folder folder;
  const std::string piece(kLogBytes / 4, 'x');
  for (int count = 0; count < 10; ++count) {
    Logs logs(folder.path());
    Output(logs, "agent/a").take(piece);
  }
  EXPECT_EQ(std::filesystem::file_size(folder / "agent-a.log.1"), kLogBytes);
  EXPECT_EQ(std::filesystem::file_size(folder / "agent-a.log"), kLogBytes / 2);
}

TEST(ProcessOutput, SaysWhatItLeavesOutAndKeepsTheEnd) {
  const test::Folder folder;
  {
    Logs logs(folder.path());
    Output(logs, "agent/a").take(std::string(kLogBytes / 4, 'x') + "end");
  }
  const std::string log = text_of(folder / "agent-a.log");
  EXPECT_NE(log.find("were dropped"), std::string::npos);
  EXPECT_TRUE(log.ends_with("xend"));
}

TEST(ProcessOutput, KnowsTheLastWordsEvenIfNoFileCanBeWritten) {
  const test::Folder folder;
  Logs logs(folder / "missing");
  Output output(logs, "agent/a");
  EXPECT_EQ(output.last_line(), "");
  output.take("why:first\nwhy:sec");
  output.take("ond\n\x1b[0m\xff\r\n \n");
  EXPECT_EQ(output.last_line("why:"), "second");
  EXPECT_EQ(output.last_line(), "\\x1B[0m\\xFF");
}

}  // namespace
}  // namespace clus::runner::processes
