#include "node/host/programs.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "../site/scratch_folder.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

class ProgramsConfiguration : public testing::Test {
 protected:
  void write(const std::string& text) const {
    create_directories(files_.configuration().parent_path());
    write_file(files_.configuration(), text, 0644);
  }

  std::string read() const { return read_file(files_.configuration()).value_or(""); }

  const ScratchFolder folder_;
  const Files files_{folder_.path()};
  const Settings settings_{};
};

TEST_F(ProgramsConfiguration, keeps_the_users_choice_of_simulated_nodes_and_resources) {
  write(R"({"clusnode": {"nodes": "simulated", "resources": "simulated", "machines": ["far"]}})");
  direct_programs_to_site(files_, settings_);
  const nlohmann::json section = nlohmann::json::parse(read()).at("clusnode");
  EXPECT_EQ(section.value("nodes", ""), "simulated");
  EXPECT_EQ(section.value("resources", ""), "simulated");
  EXPECT_FALSE(section.contains("machines"));
}

TEST_F(ProgramsConfiguration, may_have_comments_unless_it_has_to_change) {
  direct_programs_to_site(files_, settings_);
  const std::string commented = "// mine\n" + read();
  write(commented);
  EXPECT_NO_THROW(direct_programs_to_site(files_, settings_));
  EXPECT_THROW(direct_programs_away(files_), Refusal);
  EXPECT_EQ(read(), commented);

  write("{} // mine");
  EXPECT_NO_THROW(direct_programs_away(files_));
  EXPECT_THROW(direct_programs_to_site(files_, settings_), Refusal);
  EXPECT_EQ(read(), "{} // mine");
}

}  // namespace
}  // namespace clus::node
