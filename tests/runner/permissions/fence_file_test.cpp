#include "runner/permissions/fence_file.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"
#include "own_folder.hpp"

namespace clus::runner {
namespace {

TEST(FenceFile, NamesAnAgentWithItsOptionsForEachMachineAndIsForRootAlone) {
  const OwnFolder folder;
  EXPECT_EQ(*read_fence_file(folder / "f"), FenceDevices());
  const std::string text = R"({"n1": {"agent": "fence_x", "options": {"password": "a b=c", "ipport": 623}}})";
  EXPECT_EQ(*read_fence_file(folder.file("f", text, 0600)),
            (FenceDevices{{"n1", {"fence_x", {{"password", "a b=c"}, {"ipport", "623"}}}}}));
  EXPECT_EQ(read_fence_file(folder.file("f", text, 0640)).error(), Error::AccessDenied);
}

TEST(FenceFile, WithAnErrorIsRefusedWithoutQuotingAValue) {
  const OwnFolder folder;
  const auto with = [](const std::string& options) { return R"({"n1": {"agent": "x", "options": )" + options + "}}"; };
  for (const std::string& text :
       {with(R"({"password": "hush)"), with(R"({"password": "hush\nmore"})"), with(R"({"password=hush": 1})"),
        with(R"({"action": "hush"})"), with(R"({"password": ["hush"]})"), with(R"("hush")"),
        with(R"({}, "password": "hush")"), with(R"({}}, "N1": {"agent": "x", "options": {})"), with(R"({"a": 1e999})"),
        std::string(R"(["hush"])"), std::string()}) {
    EXPECT_EQ(read_fence_file(folder.file("f", text, 0600)).error(), Error::BadConfiguration) << text;
    EXPECT_EQ(cause::kept_for(Error::BadConfiguration).find("hush"), std::string::npos) << text;
  }
}

}  // namespace
}  // namespace clus::runner
