// Paths, numbers and line ends as people type and save them, and the option that takes all times away.
#include <gtest/gtest.h>

#include "../files.hpp"
#include "config/config.hpp"
#include "config/ignored_settings.hpp"
#include "config/written_path.hpp"
#if defined(_WIN32)
#include "base/windows_path.hpp"
#else
#include "../few_descriptors.hpp"
#endif

namespace clus::config {
namespace {

class AsTyped : public testing::Test {
 protected:
  AsTyped() {
    environment_.default_state_dir = place("default");
    environment_.home = place("home");
  }

  std::string place(const char* name) const { return test::utf8((folder_ / name).lexically_normal()); }

  Config loaded(std::string_view text = {}) {
    if (!text.empty()) environment_.config_file = folder_.write("c.json", text);
    Problem problem;
    replaced_.clear();
    const auto config = load(environment_, problem, replaced_);
    problem_ = problem.text;
    return config ? *config : Config{};
  }

  const test::Folder folder_;
  Environment environment_;
  std::string problem_;
  std::vector<Ignored> replaced_;
};

TEST_F(AsTyped, tilde_is_the_home_folder_in_every_path_of_the_file) {
  const Config config = loaded(R"({"state_dir": "~/clusters", "log": {"file": "~/c.log"},
                                   "clusnode": {"folder": "~", "machines": ["m"], "certificate": "~/c.pem"}})");
  EXPECT_EQ(config.state_dir, place("home/clusters"));
  EXPECT_EQ(config.log.file, place("home/c.log"));
  EXPECT_EQ(config.clusnode.folder, place("home"));
  EXPECT_EQ(config.clusnode.certificate, place("home/c.pem"));
}

TEST_F(AsTyped, tilde_and_a_line_end_are_read_in_the_variables) {
  folder_.write("c.json", R"({"strict": true})");
  environment_.home = test::utf8(folder_.path());
  environment_.config_file = "~/c.json\r";
  environment_.state_dir = place("clusters") + "\r\n";
  environment_.log = "stderr:error\r";
  const Config config = loaded();
  EXPECT_TRUE(config.strict) << problem_;
  EXPECT_EQ(config.state_dir, place("clusters"));
  EXPECT_EQ(config.log.console, log::Level::Error);
}

TEST_F(AsTyped, tilde_within_a_name_is_a_letter) {
  EXPECT_EQ(loaded(R"({"state_dir": "~old/~"})").state_dir, place("~old/~"));
}

TEST_F(AsTyped, tilde_without_a_home_is_refused) {
  environment_.home.reset();
  loaded(R"({"state_dir": "~/clusters"})");
  EXPECT_TRUE(
      problem_.ends_with(":1: state_dir: begins with ~, and this user has no home folder; specify the full path"));
}

#if defined(_WIN32)
const std::string kVariable = "%CLUS_PLACE%", kForeign = "${CLUS_PLACE}", kNotSet = "%CLUS_NOWHERE%", kDoubled = "%%";
void set_variable(const char* name, const std::string& value) {
  _wputenv_s(to_wide(name).c_str(), to_wide(value).c_str());
}
#else
const std::string kVariable = "${CLUS_PLACE}", kForeign = "%CLUS_PLACE%", kNotSet = "$CLUS_NOWHERE", kDoubled = "$$";
void set_variable(const char* name, const std::string& value) { setenv(name, value.c_str(), 1); }
#endif
void set_place(const std::string& value) { set_variable("CLUS_PLACE", value); }

TEST_F(AsTyped, a_variable_is_expanded_in_every_path_of_the_file) {
  set_place(place("var"));
  const std::string at = '"' + kVariable;
  const Config config =
      loaded(R"({"state_dir": )" + at + R"(/s", "log": {"file": )" + at + R"(.log"}, "trace": )" + at +
             R"(", "clusnode": {"folder": )" + at + R"(", "machines": ["m"], "certificate": )" + at + "/c\"}}");
  EXPECT_EQ(config.state_dir, place("var/s")) << problem_;
  EXPECT_EQ(config.log.file, place("var.log"));
  EXPECT_EQ(config.trace.file, place("var"));
  EXPECT_EQ(config.clusnode.folder, place("var"));
  EXPECT_EQ(config.clusnode.certificate, place("var/c"));
}

TEST_F(AsTyped, in_a_variable_only_a_leading_variable_is_expanded_and_not_its_value) {
  folder_.write("own.json", R"({"strict": true})");
  set_place(place("own"));
  environment_.config_file = kVariable + ".json";
  environment_.state_dir = kVariable + "/" + kVariable + "/" + kDoubled;
  EXPECT_TRUE(loaded().strict) << problem_;
  EXPECT_EQ(loaded().state_dir, place(("own/" + kVariable + "/" + kDoubled).c_str()));
  environment_.config_file.reset();
  set_place(place(kNotSet.c_str()));
  environment_.state_dir = kVariable;
  EXPECT_EQ(loaded().state_dir, place(kNotSet.c_str())) << problem_;
  environment_.state_dir = kNotSet + "/a";
  loaded();
  EXPECT_NE(problem_.find(kNotSet + ", which is not set"), std::string::npos) << problem_;
}

TEST_F(AsTyped, a_variable_that_is_not_set_is_refused_until_its_sign_is_doubled) {
  loaded("{\n\"state_dir\": \"a/" + kNotSet + "/b\"}");
  EXPECT_NE(problem_.find("c.json:2: state_dir: has the variable " + kNotSet + ", which is not set"), std::string::npos)
      << problem_;
  EXPECT_NE(problem_.find("write " + kDoubled), std::string::npos) << problem_;
  const std::string escaped = kDoubled == "%%" ? "%%CLUS_NOWHERE%%" : "$$CLUS_NOWHERE";
  EXPECT_EQ(loaded(R"({"state_dir": ")" + escaped + "\"}").state_dir, place(kNotSet.c_str())) << problem_;
  environment_.state_dir = place("clusters");
  EXPECT_EQ(loaded(R"({"state_dir": ")" + kForeign + "\"}").state_dir, place("clusters")) << "it is not used";
}

TEST_F(AsTyped, a_leading_variable_in_another_syntax_is_refused_until_the_path_begins_with_a_dot) {
  set_place("var");
  for (const std::string& each : {kForeign, std::string("$(CLUS_PLACE)"), std::string("%~dp0state")}) {
    loaded(R"({"state_dir": ")" + each + "/b\"}");
    EXPECT_NE(problem_.find(each + ", which this system does not expand"), std::string::npos) << each;
    EXPECT_EQ(loaded(R"({"state_dir": "./)" + each + "\"}").state_dir, place(each.c_str())) << problem_;
  }
}

TEST_F(AsTyped, an_escaped_path_means_itself) {
  set_place("var");
  for (const std::string& each :
       {kVariable, kForeign, kDoubled, "a" + kVariable, std::string("~"), std::string("a${b")})
    EXPECT_EQ(loaded(R"({"state_dir": ")" + escaped_path(each) + "\"}").state_dir, place(each.c_str())) << problem_;
#if !defined(_WIN32)
  loaded(R"({"state_dir": "a/${HOME/state"})");
  EXPECT_TRUE(problem_.ends_with("has a ${ without its }")) << problem_;
#endif
}

TEST_F(AsTyped, a_variable_can_have_an_unusual_name) {
  for (const std::string name : {"Prüfung", "1st", "Build.SourcesDirectory", "Clus Files(x86)"}) {
    const std::string written = kDoubled == "%%" ? '%' + name + '%' : "${" + name + '}';
    set_variable(name.c_str(), "var");
    EXPECT_EQ(loaded(R"({"state_dir": ")" + written + "/state\"}").state_dir, place("var/state")) << problem_;
    set_variable(name.c_str(), "");
  }
}

TEST_F(AsTyped, a_word_that_switches_the_trace_names_no_file_in_any_case) {
  const std::pair<const char*, bool> rows[] = {{"0", false},   {"off", false},  {"OFF", false}, {"False", false},
                                               {"No", false},  {"None", false}, {"1", true},    {"ON", true},
                                               {"True", true}, {"yes\r", true}};
  for (const auto& [word, is_on] : rows) {
    set_variable("CLUSAPI_TRACE", word);
    const TraceSetting trace = trace_setting();
    EXPECT_EQ(std::pair(trace.is_on, trace.file), std::pair(is_on, std::string())) << word;
  }
  set_variable("CLUSAPI_TRACE", "");
}

#if !defined(_WIN32)
TEST_F(AsTyped, a_file_that_cannot_be_opened_has_the_reason_in_words) {
  environment_.config_file = folder_.write("c.json", "{}");
  const test::FewDescriptors none(0);
  loaded();
  EXPECT_NE(problem_.find("too many files are open"), std::string::npos) << problem_;
}
#endif

TEST_F(AsTyped, a_log_or_trace_that_cannot_be_expanded_gives_way_to_the_default) {
  const Config config = loaded(R"({"log": {"file": ")" + kForeign + R"(/a.log"}, "trace": ")" + kNotSet + "/b.log\"}");
  EXPECT_EQ(config.log.file, place("default/cluster.log")) << problem_;
  EXPECT_EQ(config.trace.file, place("default/trace.log"));
  ASSERT_EQ(replaced_.size(), 2U);
  EXPECT_EQ(replaced_[0].what, place("c.json") + ":1: log.file");
  EXPECT_NE(replaced_[0].why.find("does not expand"), std::string::npos) << replaced_[0].why;
}

TEST_F(AsTyped, a_path_that_is_not_used_need_not_be_expandable) {
  const std::string site = R"({"clusnode": {"machines": ["m"], "certificate": ")" + kForeign + "\"}, ";
  set_variable("CLUSAPI_TRACE", "stderr");
  EXPECT_FALSE(loaded(site + R"("trace": ")" + kForeign + "\"}").trace.is_on);
  set_variable("CLUSAPI_TRACE", "");
  EXPECT_EQ(problem_, "");
  EXPECT_TRUE(replaced_.empty());
  loaded(site + R"("engine": "clusnode"})");
  EXPECT_NE(problem_.find("clusnode.certificate: has the variable"), std::string::npos) << problem_;
}

TEST_F(AsTyped, a_dollar_or_percent_sign_that_begins_no_variable_is_a_letter) {
  std::vector<std::string> names{"c$", "c$/a", "100%", "50%/50%", "a/$1"};
  names.emplace_back(kDoubled == "%%" ? "./$Recycle.Bin/new" : "%C3%BCber%20uns");
  for (const std::string& name : names)
    EXPECT_EQ(loaded(R"({"state_dir": ")" + name + "\"}").state_dir, place(name.c_str())) << problem_;
}

TEST_F(AsTyped, a_folder_on_the_disk_does_not_change_what_a_path_means) {
  set_place("var");
  for (const auto& [written, meant] :
       {std::pair("x/" + kVariable + "/state", "x/var/state"), std::pair(std::string("~/clusters"), "home/clusters")}) {
    std::filesystem::create_directories(folder_ / written);
    EXPECT_EQ(loaded(R"({"state_dir": ")" + written + "\"}").state_dir, place(meant)) << problem_;
  }
}

TEST_F(AsTyped, bytes_that_would_be_misread_are_refused_with_their_cause) {
  using namespace std::string_literals;
  for (const std::string& bytes : {"\xFF\xFE\0\0{\0\0\0}\0\0\0"s, "\0\0\xFE\xFF\0\0\0{\0\0\0}"s, "{}\0{\"strict\": 5}"s,
                                   "{\x93strict\x94: true}"s, "{\"state_dir\": \"\xFC\"}"s}) {
    loaded(bytes);
    EXPECT_TRUE(problem_.ends_with("save the file as UTF-8")) << problem_;
  }
}

TEST_F(AsTyped, a_pasted_character_is_named) {
  const std::pair<const char*, const char*> rows[] = {
      {"{\"log\": {\"level\": \u201Cinfo\u201D}}", "because it has a typographic quote (U+201C); write \" instead"},
      {"{\u2018strict\u2019: true}", "a typographic single quote (U+2018)"},
      {"{\"strict\u201D: true,\n\"instant\": true}", "its line has a typographic quote (U+201D): "},
      {"{\"strict\u201D: true, \"instant\": true}", "its line has a typographic quote (U+201D): "},
      {"{\"strict\":\u00A0true}", "a non-breaking space (U+00A0)"},
      {"{\"strict\": true\u200B}", "an invisible character (U+200B); delete it"},
      {"{\"strict\": true\uFF0C}", "a full-width punctuation mark (U+FF0C)"},
      {"{\"release\": \u20132022}", "a typographic dash (U+2013)"},
      {"\uFF5B}", "(U+FF5B)"},
      {"{\"strict\": \U0001F44D}", "the character \U0001F44D (U+1F44D)"},
      {"{\"strict\u00A0\": true}", "is not a known key; it has a non-breaking space (U+00A0); "},
      {"{\"cloud\": \"\u201Cnone\u201D\"}", "it has a typographic quote (U+201C); "},
      {"{\"state_dir\": \"C:\\\u00DCbung\"}", "write a backslash as"}};
  for (const auto& [text, words] : rows) {
    loaded(text);
    EXPECT_NE(problem_.find(words), std::string::npos) << problem_;
  }
  loaded("// \u201Cwhy\u201D\n{\"state_dir\": \"\u201Ca\u201D\"}");
  EXPECT_EQ(problem_, "") << "comments and strings may have any";
}

TEST_F(AsTyped, every_line_end_ends_a_comment_and_counts_as_one_line) {
  for (const std::string end : {"\n", "\r\n", "\r"}) {
    EXPECT_TRUE(loaded("{ // why" + end + "\"strict\": true, // so" + end + "}").strict) << problem_;
    loaded("{" + end + end + "\"stict\": true}");
    EXPECT_NE(problem_.find("c.json:3: stict"), std::string::npos) << problem_;
  }
}

TEST_F(AsTyped, a_phase_without_a_call_is_that_of_every_call) {
  const Scenario scenario = loaded(R"({"scenario": {"pace_ms": "20s", "phases": [
      {"phase": "NodeUp", "nodes": ["N2"], "delay_ms": "1s"}, {"phase": 405, "call": "evict", "status": 5, "times": "once"}]}})")
                                .scenario;
  const auto kind = faults::Kind::Phase;
  const std::vector<faults::Fault> expected{
      {.kind = kind, .name = "create", .phase = 302, .nodes = {"N2"}, .delay_ms = 1'000},
      {.kind = kind, .name = "add", .phase = 302, .nodes = {"N2"}, .delay_ms = 1'000},
      {.kind = kind, .name = "evict", .phase = 405, .times = 1, .status = Error::AccessDenied}};
  EXPECT_TRUE(scenario.phases == expected) << problem_;
  EXPECT_EQ(scenario.pace_ms, 20'000);
  EXPECT_EQ(scenario.mentions.size(), 1U);
}

TEST_F(AsTyped, a_phase_fault_that_cannot_trigger_is_refused) {
  const std::pair<std::string, const char*> rows[] = {
      {R"("status": 5)", "has no phase"},
      {R"("phase": 200)", "has no outcome"},
      {R"("phase": "FormingClustr", "status": 5)", "did you mean FormingCluster?"},
      {R"("phase": 200, "call": "add", "status": 5)", "add has no phase 200"},
      {R"("phase": 200, "call": "form", "status": 5)", "is not a setup call"},
      {R"("phase": 200, "nodes": ["N1"], "status": 5)", "takes no node"},
      {R"("phase": 200, "at": "create", "status": 5)", "only for the phases"},
      {R"("phase": 205, "at": "create", "delay_ms": 5)", "expected status"}};
  for (const auto& [entry, words] : rows) {
    loaded("{\"scenario\": {\"phases\": [\n{" + entry + "}]}}");
    EXPECT_NE(problem_.find("c.json:2: scenario.phases[0]"), std::string::npos) << problem_;
    EXPECT_NE(problem_.find(words), std::string::npos) << problem_;
  }
}

TEST_F(AsTyped, codes_signatures_and_phases_may_be_written_as_the_sdk_writes_them) {
  const Config config = loaded(R"({"disks": {"signature": "0xDEADbeef"},
      "scenario": {"nodes": {"N1": {"phase": "ClusterSetupPhaseNodeUp", "status": "0x5B4"}}}})");
  ASSERT_EQ(problem_, "");
  EXPECT_EQ(config.disks.at(0).signature, 0xDEADBEEF);
  EXPECT_EQ(config.scenario.nodes.at("N1").at(0).phase, 302U);
  EXPECT_EQ(config.scenario.nodes.at("N1").at(0).status, Error::Timeout);
  for (const std::string wrong : {"0x", "0x0", "0x100000000", "0x1G", "12x"}) {
    loaded(R"({"disks": {"signature": ")" + wrong + "\"}}");
    EXPECT_NE(problem_.find("expected a whole number"), std::string::npos) << wrong;
  }
}

TEST_F(AsTyped, instant_overrides_the_times_of_resources_and_keeps_the_limits) {
  const Config config = loaded(R"({"instant": true, "timeouts": {"online_ms": 700, "create_ms": 9000}})");
  EXPECT_TRUE(config.is_instant);
  EXPECT_EQ(config.timeouts.online_ms + config.timeouts.offline_ms, 0);
  EXPECT_EQ(config.timeouts.create_ms, 9000);
  EXPECT_EQ(config.timeouts.grace_ms, Timeouts{}.grace_ms);
}

TEST_F(AsTyped, variable_for_instant_is_stronger_than_the_file) {
  environment_.instant = "1";
  EXPECT_TRUE(loaded().is_instant);
  environment_.instant = "0";
  EXPECT_EQ(loaded(R"({"instant": true})").timeouts.online_ms, Timeouts{}.online_ms);
  environment_.instant = "yes";
  loaded();
  EXPECT_EQ(problem_, "CLUSAPI_INSTANT is \"yes\"; expected 1 or 0");
}

}  // namespace
}  // namespace clus::config
