#include "runner/permissions/rules_file.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"

namespace clus::runner {
namespace {

constexpr char kWholeFile[] = R"({"format": 1,
  "addresses": ["10.0.0.5", "10.0.0.16-10.0.0.31", "10.0.1.1-10.0.1.9", "FD00:0::/64"], "names": ["Web*"],
  "dns": {"server": "10.0.0.2", "port": 5353, "zone": "example.org.", "key_file": "/etc/k"},
  "watchdog": {"device": "/etc/stand-in", "timeout_seconds": 7},
  "applications": [{"command_line": "a \"b\"\n\u001b\u00e4"},
                   {"command_line": "c", "directory": "/d", "use_network_name": true, "user": "u",
                    "ends_with_processes": true}],
  "units": [{"unit": "php8.2-fpm", "parameters": "-x"}, {"unit": "stack", "ends_with_processes": true}],
  "agents": [{"path": "/a", "parameters": {"Empty": "", "b": "\\"}, "ends_with_processes": true}, {"path": "/a"}],
  "resource_dlls": [{"type": "My Type", "path": "/my.so", "ends_with_processes": true}]})";

void expect_whole_file(const Result<Rules>& rules) {
  ASSERT_TRUE(rules) << cause::kept_for(rules.error());
  std::string ranges;
  for (const AddressRange& range : rules->addresses) ranges += range.text() + ' ';
  EXPECT_EQ(ranges, "10.0.0.5 10.0.0.16/28 10.0.1.1-10.0.1.9 fd00::/64 ");
  EXPECT_EQ(rules->names, std::vector<NamePattern>{{"web*"}});
  const DnsServer dns = rules->dns.value();
  EXPECT_EQ(dns.address.text() + ' ' + std::to_string(dns.port) + ' ' + dns.zone + ' ' + dns.key_file,
            "10.0.0.2 5353 example.org /etc/k");
  EXPECT_EQ(rules->watchdog.value().device, "/etc/stand-in");
  EXPECT_EQ(rules->watchdog.value().timeout_ms, 7'000);
  const std::vector<Entry> entries{ApplicationEntry{"a \"b\"\n\x1B\xC3\xA4", "/", false, "nobody"},
                                   ApplicationEntry{"c", "/d", true, "u", "", true},
                                   UnitEntry{"php8.2-fpm.service", "-x"},
                                   UnitEntry{"stack.service", "", "", true},
                                   AgentEntry{"/a", {{"Empty", ""}, {"b", "\\"}}, true},
                                   AgentEntry{"/a", {}, false},
                                   DllEntry{"My Type", "/my.so", true}};
  EXPECT_TRUE(rules->entries == entries);
}

TEST(RulesFile, IsReadWithItsDefaults) { expect_whole_file(parse_rules(kWholeFile, "f")); }

TEST(RulesFile, LosesNothingWhenItIsWrittenAgain) {
  expect_whole_file(parse_rules(text_of(*parse_rules(kWholeFile, "f")), "f"));
  EXPECT_TRUE(parse_rules(text_of({}), "f"));
  for (const std::string setting : {"", R"(, "ends_with_processes": false)"}) {
    const std::string text = text_of(*parse_rules(R"({"format": 1, "units": [{"unit": "u")" + setting + "}]}", "f"));
    EXPECT_EQ(text.find("ends_with_processes") != std::string::npos, !setting.empty()) << text;
  }
}

TEST(RulesFile, HasCommentsOnlyOutsideItsTexts) {
  EXPECT_FALSE(has_comments(kWholeFile));
  EXPECT_TRUE(has_comments(R"({"a": "\\" /* b */})"));
}

std::string mistake_in(const std::string& text) {
  const auto rules = parse_rules(text, "f");
  return rules ? "none" : std::string(cause::kept_for(Error::BadConfiguration));
}

TEST(RulesFile, NeedsAFormatThatIsKnown) {
  EXPECT_EQ(mistake_in("{}"), "f, line 1: the file lacks the key format.");
  EXPECT_TRUE(mistake_in(R"({"new": 1, "format": 2})").starts_with("f, line 1: format is 2; expected 1"));
  for (const char* text : {"", "[]", "{", R"({"format": 1, "format": 1})"})
    EXPECT_TRUE(mistake_in(text).starts_with("f, line 1: ")) << text;
}

TEST(RulesFile, AMistakeNamesItsPlace) {
  const std::pair<const char*, const char*> rows[] = {
      {R"("adresses": [])", "adresses is not a known key; did you mean addresses?"},
      {R"("addresses": "10.0.0.1")", "addresses is \"10.0.0.1\"; expected an array"},
      {R"("addresses": ["10.0.0.1", "10.0.0.5/24"])", "addresses[1] is"},
      {R"("addresses": ["10.0.0.9-10.0.0.1"])", "addresses[0] is"},
      {R"("addresses": ["10.0.0.1-fd00::1"])", "addresses[0] is"},
      {R"("names": ["a.b"])", "names[0] is"},
      {R"("names": ["[a-z]"])", "names[0] is"},
      {R"("dns": {"server": "ns", "zone": "z"})", "dns.server is"},
      {R"("dns": {"server": "::1"})", "dns lacks the key zone"},
      {R"("dns": {"server": "::1", "zone": "a\nb"})", "dns.zone is"},
      {R"("dns": {"server": "::1", "zone": "z", "port": 0})", "dns.port is"},
      {R"("dns": {"server": "::1", "zone": "z", "key_file": "k"})", "dns.key_file is"},
      {R"("watchdog": {"device": "/d"})", "watchdog lacks the key timeout_seconds"},
      {R"("applications": [7])", "applications[0] is 7; expected an object"},
      {R"("applications": [{"command_line": "a", "usr": "b"}])", "applications[0].usr is not a known key"},
      {R"("applications": [{"command_line": "a 'b"}])", "applications[0] cannot run: the command line has a quote"},
      {R"("applications": [{"command_line": "a\u0000b"}])", "applications[0] cannot run: a property has a null"},
      {R"("applications": [{"command_line": "a", "directory": "d"}])", "applications[0] cannot run: the directory"},
      {R"("applications": [{"command_line": "a", "user": ""}])", "applications[0] cannot run: the user"},
      {R"("units": [{"unit": "a"}, {"unit": "a.service"}])", "units[1] has the same properties"},
      {R"("units": [{"unit": "../a"}])", "units[0] cannot run"},
      {R"("units": [{"unit": "reboot.target"}])", "units[0] cannot run"},
      {R"("units": [{"unit": "clusnode"}])", "units[0] cannot run: the site itself"},
      {R"("resource_dlls": [{"type": "T", "path": "my.so"}])", "resource_dlls[0] cannot run: the path"},
      {R"("resource_dlls": [{"type": "ip address", "path": "/a"}])", "resource_dlls[0] cannot run: the type is built"},
      {R"("agents": [{"path": "Dummy"}])", "agents[0] cannot run: the path"},
      {R"("agents": [{"path": "/a", "parameters": {"p": 1}}])", "agents[0].parameters.p is 1; expected a string"},
      {R"("agents": [{"path": "/a", "parameters": {"p=q": ""}}])", "agents[0] cannot run: the name of a parameter"},
      {R"("agents": [{"path": "/a", "parameters": {"p": "", "P": ""}}])", "agents[0] cannot run: two parameters"},
  };
  for (const auto& [member, expected] : rows) {
    const std::string mistake = mistake_in(std::string("{\"format\": 1,\n") + member + '}');
    EXPECT_TRUE(mistake.starts_with(std::string("f, line 2: ") + expected)) << member << '\n' << mistake;
  }
}

}  // namespace
}  // namespace clus::runner
