#include "runner/permissions/fence_file.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"
#include "own_folder.hpp"

namespace clus::runner {
namespace {

TEST(FenceFile, NamesAnAgentWithItsOptionsForEachMachineAndIsForRootAlone) {
  const OwnFolder folder;
  EXPECT_EQ(*read_fence_file(folder / "f"), FenceEntries());
  const std::string text = R"({"n1": {"agent": "fence_x", "options": {"password": "a b=c", "ipport": 623}}})";
  EXPECT_EQ(*read_fence_file(folder.file("f", text, 0600)),
            (FenceEntries{{"n1", {.devices = {FenceDevice{"fence_x", {{"password", "a b=c"}, {"ipport", "623"}}}}}}}));
  EXPECT_EQ(read_fence_file(folder.file("f", text, 0640)).error(), Error::AccessDenied);
}

TEST(FenceFile, WithAnErrorIsRefusedWithoutQuotingAValue) {
  const OwnFolder folder;
  const auto with = [](const std::string& options) { return R"({"n1": {"agent": "x", "options": )" + options + "}}"; };
  for (const std::string& text :
       {with(R"({"password": "hush)"), with(R"({"password": "hush\nmore"})"), with(R"({"password=hush": 1})"),
        with(R"({"action": "hush"})"), with(R"({"password": ["hush"]})"), with(R"("hush")"),
        with(R"({}, "password": "hush")"), with(R"({}}, "N1": {"agent": "x", "options": {})"), with(R"({"a": 1e999})"),
        with(R"({}, "power_on": "hush")"), with(R"({}, "devices": [])"), std::string(R"({"n1": {"devices": []}})"),
        std::string(R"({"n1": {"devices": ["hush"]}})"), std::string(R"({"n1": "hush"})"), std::string(R"(["hush"])"),
        std::string()}) {
    EXPECT_EQ(read_fence_file(folder.file("f", text, 0600)).error(), Error::BadConfiguration) << text;
    EXPECT_EQ(cause::kept_for(Error::BadConfiguration).find("hush"), std::string::npos) << text;
  }
}

TEST(FenceFile, IsRefusedWithARepeatedKeyOrPastItsLimits) {
  const OwnFolder folder;
  const std::string entry = R"("n1": {"agent": "x", "options": {}})";
  const std::map<std::string, std::string> texts{
      {"On line 2, n1 is a duplicate; the first is on line 1.", '{' + entry + ",\n" + entry + '}'},
      {"n1.options.plug is a duplicate", R"({"n1": {"agent": "x", "options": {"plug": 1, "plug": 2}}})"},
      {"nested too deeply", std::string(200'000, '[')},
      {"larger than 1 MiB", "{}" + std::string(1 << 20, ' ')}};
  for (const auto& [words, text] : texts) {
    EXPECT_EQ(read_fence_file(folder.file("f", text, 0600)).error(), Error::BadConfiguration) << words;
    EXPECT_NE(cause::kept_for(Error::BadConfiguration).find(words), std::string::npos) << words;
  }
  EXPECT_TRUE(read_fence_file(folder.file("f", "{ // rack 1\n" + entry + ",}", 0600)));
}

TEST(FenceFile, NeedsNoDeviceToKeepAFailedStopFromBeingFenced) {
  const OwnFolder folder;
  EXPECT_EQ(*read_fence_file(folder.file("f", R"({"n1": {"after_failed_stop": false}})", 0600)),
            (FenceEntries{{"n1", {.after_failed_stop = false}}}));
  for (const char* text : {R"({"n1": {}})", R"({"n1": {"power_on": true}})", R"({"n1": {"after_failed_stop": 0}})"})
    EXPECT_EQ(read_fence_file(folder.file("f", text, 0600)).error(), Error::BadConfiguration) << text;
}

TEST(FenceFile, ListsDevicesInOrderAndRefusesOnlyThoseThatTwoMachinesShare) {
  const OwnFolder folder;
  const std::string text = R"({
    "n1": {"devices": [{"agent": "x", "options": {"plug": 1}}, {"agent": "y", "options": {"plug": 2}}], "power_on": true},
    "n2": {"agent": "y", "options": {"plug": "2"}, "after_failed_stop": false}})";
  const FenceEntries entries = *read_fence_file(folder.file("f", text, 0600));
  const FenceEntry &first = entries.at("n1"), &second = entries.at("n2");
  EXPECT_EQ(fence_entry_of(entries, "N1"), first);
  EXPECT_TRUE(first.powers_on && first.after_failed_stop);
  EXPECT_FALSE(second.powers_on || second.after_failed_stop);
  EXPECT_EQ(first.devices.at(0).refusal, "");
  EXPECT_NE(first.devices.at(1).refusal, "");
  EXPECT_NE(second.devices.at(0).refusal, "");
}

}  // namespace
}  // namespace clus::runner
