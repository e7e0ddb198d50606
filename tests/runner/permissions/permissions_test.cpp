#include "runner/permissions/permissions.hpp"

#include <gtest/gtest.h>

#include <random>
#include <set>

#include "own_folder.hpp"
#include "runner/permissions/rules_file.hpp"

namespace clus::runner {
namespace {

using model::ResourceSpec;

Ip ip(const char* text) { return Ip::parse(text).value(); }

ResourceSpec address_spec(const std::string& address, const std::string& network = "10.0.0.0/24") {
  const bool v6 = network.find(':') != std::string::npos;
  return {.type = v6 ? "IPv6 Address" : "IP Address", .properties = {{"Address", address}}, .network = network};
}

ResourceSpec lease_spec(const std::string& leased = {}, const std::string& network = "10.0.0.0/24") {
  ResourceSpec spec = address_spec(leased, network);
  spec.properties["EnableDhcp"] = "1";
  spec.leased = leased;
  return spec;
}

ResourceSpec name_spec(const std::string& label, const std::vector<std::string>& addresses = {"10.0.0.20"}) {
  return {.type = "Network Name", .properties = {{"HostRecordTTL", "300"}}, .name = {label, addresses}};
}

ResourceSpec spec_for(const Entry& entry) {
  if (const auto* application = std::get_if<ApplicationEntry>(&entry))
    return {.type = "Generic Application",
            .properties = {{"CommandLine", application->command_line},
                           {"CurrentDirectory", application->directory},
                           {"UseNetworkName", application->uses_network_name ? "1" : "0"}},
            .name = {"web"}};
  if (const auto* unit = std::get_if<UnitEntry>(&entry))
    return {.type = "Generic Service",
            .properties = {{"ServiceName", unit->unit}, {"StartupParameters", unit->parameters}}};
  ResourceSpec spec{.type = "Generic Script", .properties = std::get<AgentEntry>(entry).parameters};
  spec.properties["ScriptFilepath"] = std::get<AgentEntry>(entry).path;
  return spec;
}

ResourceSpec with(ResourceSpec spec, const std::string& name, const std::string& value) {
  spec.properties[name] = value;
  return spec;
}

class RootsFileTest : public testing::Test {
 protected:
  RootsFileTest() { allow("10.0.0.20-10.0.0.22", "web*"); }

  void save() const { top.file("resources.json", text_of(rules), 0644); }
  void allow(const char* range, const char* pattern = "web*") {
    rules.add(AddressRange::parse(range).value());
    rules.add(NamePattern::parse(pattern).value());
    save();
  }
  ResourceSpec allow(const Entry& entry) {
    rules.add(entry);
    save();
    return spec_for(entry);
  }

  Verdict judge(const ResourceSpec& spec) {
    assignment.spec = spec;
    return permissions->judge(assignment, reserved,
                              [this](const Grant& grant) { return all_taken || taken.contains(grant.lock); });
  }
  Outcome refusal(const ResourceSpec& spec) {
    const Verdict verdict = judge(spec);
    return std::holds_alternative<Outcome>(verdict) ? std::get<Outcome>(verdict) : Outcome{};
  }
  std::uint32_t status(const ResourceSpec& spec) { return to_win32(refusal(spec).status); }
  std::string lock(const ResourceSpec& spec) {
    return status(spec) == 0 ? std::get<Grant>(judge(spec)).lock : refusal(spec).why;
  }
  template <class T>
  T granted(const ResourceSpec& spec) {
    return std::get<T>(std::get<Grant>(judge(spec)).what);
  }

  OwnFolder top;
  const std::string program = top.file("program");
  Rules rules;
  const Reserved reserved{.names = {"N1", "web9.example.org"}, .addresses = {ip("10.0.0.1"), ip("fd00::1")}};
  model::Assignment assignment{.cluster_id = "c", .resource_id = "1234-abcd", .name = "Web"};
  std::set<std::string> taken;
  bool all_taken = false;
  const std::unique_ptr<Permissions> permissions = open_permissions(top / "resources.json", "n1");
};

TEST_F(RootsFileTest, AnAddressLiesInARangeAndInItsNetwork) {
  EXPECT_EQ(lock(address_spec("10.0.0.20")), "address/10.0.0.20");
  EXPECT_EQ(status(address_spec("10.0.0.22")), 0U);
  for (const char* text : {"10.0.0.19", "10.0.0.23", "", "10.0.0.20 ", "web", "::ffff:10.0.0.20"})
    EXPECT_EQ(status(address_spec(text)), 5U) << text;
  EXPECT_EQ(status(with(address_spec("10.0.0.20", "10.0.1.0/24"), "OverrideAddressMatch", "1")), 5045U);
  EXPECT_EQ(status(address_spec("10.0.0.20", "")), 5045U);
  EXPECT_EQ(granted<AddressGrant>(with(address_spec("10.0.0.20"), "SubnetMask", "128.0.0.0")).subnet.prefix, 24U);
}

TEST_F(RootsFileTest, SomeAddressesAreNobodysWhateverTheRanges) {
  allow("0.0.0.0/0");
  allow("::/0");
  const ResourceSpec specs[] = {address_spec("10.0.0.1"),
                                address_spec("10.0.0.0"),
                                address_spec("10.0.0.255"),
                                address_spec("127.0.0.2", "127.0.0.0/8"),
                                address_spec("224.0.0.5", "224.0.0.0/24"),
                                address_spec("fd00:0::1", "fd00::/64"),
                                address_spec("::1", "::/64"),
                                address_spec("ff02::5", "ff02::/64"),
                                address_spec("::ffff:10.0.0.1", "::/64")};
  for (const ResourceSpec& spec : specs) {
    EXPECT_EQ(status(spec), 5U) << spec.properties.at("Address");
    EXPECT_EQ(refusal(spec).why.find("clusnode allow"), std::string::npos);
  }
  EXPECT_EQ(status(address_spec("10.0.0.2", "10.0.0.2/31")), 0U);
  EXPECT_EQ(lock(address_spec("FD00:0:0::0A", "fd00::/64")), "address/fd00::a");
}

TEST_F(RootsFileTest, OnlyAnAddressThatHasMovedIsNotProbed) {
  for (ResourceSpec spec : {address_spec("10.0.0.21"), lease_spec("10.0.0.21")}) {
    EXPECT_TRUE(granted<AddressGrant>(spec).probes);
    spec.follows_another = true;
    EXPECT_FALSE(granted<AddressGrant>(spec).probes);
  }
  ResourceSpec moved = lease_spec("10.0.0.99");
  moved.follows_another = true;
  EXPECT_TRUE(granted<AddressGrant>(moved).probes);
}

TEST_F(RootsFileTest, ALeaseIsTheOldAddressOrTheFirstFreeOne) {
  EXPECT_EQ(lock(lease_spec()), "address/10.0.0.20");
  EXPECT_EQ(lock(lease_spec("10.0.0.22")), "address/10.0.0.22");
  EXPECT_EQ(lock(lease_spec("10.0.0.99")), "address/10.0.0.20");
  taken = {"address/10.0.0.20", "address/10.0.0.22"};
  EXPECT_EQ(lock(lease_spec("10.0.0.22")), "address/10.0.0.21");
  all_taken = true;
  EXPECT_EQ(status(lease_spec()), 5057U);
  EXPECT_TRUE(refusal(lease_spec("10.0.0.20", "10.0.1.0/24")).why.ends_with("clusnode allow --addresses FIRST-LAST"));
}

TEST_F(RootsFileTest, ALeaseOfAHugeRangeSkipsWhatIsReservedAndComesToAnEnd) {
  allow("fd00::/8");
  EXPECT_EQ(lock(address_spec("", "fd00::/64")), "address/fd00::2");
  all_taken = true;
  EXPECT_EQ(status(address_spec("", "fd00::/64")), 5057U);
}

TEST_F(RootsFileTest, AnIpv6AddressWithOnlyANetworkGetsAFreeAddressOfTheAllowlist) {
  allow("fd00::200-fd00::210");
  taken = {"address/fd00::200"};
  for (const std::string address : {"", "fd00::"}) {
    EXPECT_EQ(lock(address_spec(address, "fd00::/64")), "address/fd00::201") << address;
    EXPECT_EQ(status(address_spec(address.empty() ? "" : "fd01::", "fd01::/64")), 5U) << address;
  }
  EXPECT_EQ(status(address_spec("nonsense", "fd00::/64")), 5U);
}

TEST_F(RootsFileTest, ANameIsOneLabelOfAPatternAndNoMachines) {
  EXPECT_EQ(lock(name_spec("WEB-1")), "name/web-1");
  EXPECT_EQ(status(name_spec("aweb")), 5U);
  allow("10.0.0.1", "*");
  for (const std::string label :
       {"n1", "Web9", "LocalHost", "web.example.org", "web x", "web\n", "web*", "web-", "12", ""}) {
    EXPECT_EQ(status(name_spec(label)), 5U) << label;
    EXPECT_FALSE(permissions->judge(name_spec(label).name, reserved)) << label;
  }
  EXPECT_EQ(status(name_spec(std::string(64, 'w'))), 5U);
}

TEST_F(RootsFileTest, ANameHasOnlyPermittedAddresses) {
  allow("10.0.0.1");
  const ResourceSpec spec = name_spec("web", {"10.0.0.1", "10.0.0.99", "10.0.0.21", "10.0.0.20 other"});
  EXPECT_EQ(granted<NameGrant>(spec).addresses, std::vector{ip("10.0.0.21")});
  EXPECT_EQ(permissions->judge(spec.name, reserved).value().addresses, std::vector{ip("10.0.0.21")});
  EXPECT_FALSE(permissions->judge(model::HostName{"web", {"10.0.0.99"}}, reserved));
  EXPECT_FALSE(permissions->judge(model::HostName{"other", {"10.0.0.21"}}, reserved));
}

TEST_F(RootsFileTest, ANameGoesToRootsServerUnlessOthersCanChangeTheKey) {
  rules.dns = DnsServer{.address = ip("10.0.0.2"), .zone = "z", .key_file = top.file("key", "", 0600)};
  save();
  const auto grant = granted<NameGrant>(name_spec("web"));
  EXPECT_EQ(grant.dns.value().zone, "z");
  EXPECT_EQ(grant.ttl_s, 300U);
  assignment.cluster_id = "another\" one";
  EXPECT_NE(granted<NameGrant>(name_spec("web")).owner, grant.owner);
  EXPECT_TRUE(label_of(granted<NameGrant>(name_spec("web")).owner));
  top.file("key", "", 0660);
  EXPECT_EQ(status(name_spec("web")), 5U);
}

TEST_F(RootsFileTest, AnApplicationRunsAsItsEntrySays) {
  const auto grant = granted<ApplicationGrant>(allow(ApplicationEntry{"./program 'a b' $c", top / "", false, "root"}));
  EXPECT_EQ(grant.arguments, (std::vector<std::string>{top / "./program", "a b", "$c"}));
  EXPECT_EQ(grant.directory, top / "");
  EXPECT_EQ(grant.user, "root");
  EXPECT_EQ(grant.host_name, "");
  const auto bare = granted<ApplicationGrant>(allow(ApplicationEntry{"sleep 1"}));
  EXPECT_TRUE(bare.arguments.front().ends_with("/bin/sleep"));
  EXPECT_EQ(bare.user, "nobody");
}

TEST_F(RootsFileTest, WhatAnEntryNamesMustBeThereAndRootsAtEachStart) {
  EXPECT_EQ(status(allow(ApplicationEntry{"no-such-program"})), 2U);
  EXPECT_EQ(status(allow(AgentEntry{top / "none"})), 2U);
  EXPECT_EQ(status(allow(ApplicationEntry{.command_line = "sleep", .user = "no-such-user"})), 1332U);
  EXPECT_EQ(status(allow(ApplicationEntry{program, top.folder("shared", 01777)})), 5U);
  for (const ResourceSpec& spec : {allow(ApplicationEntry{program}), allow(AgentEntry{program})}) {
    top.file("program", "", 0755);
    EXPECT_EQ(status(spec), 0U);
    top.file("program", "", 0775);
    EXPECT_EQ(status(spec), 5U);
  }
}

TEST_F(RootsFileTest, TheHostNameOfAnApplicationIsAPermittedName) {
  ResourceSpec spec = allow(ApplicationEntry{program, "/", true});
  EXPECT_EQ(granted<ApplicationGrant>(spec).host_name, "web");
  for (const char* label : {"other", "web9", "web.x", ""}) {
    spec.name.label = label;
    EXPECT_EQ(status(spec), 5U) << label;
  }
}

TEST_F(RootsFileTest, AUnitHasOneLockWithAndWithoutItsSuffix) {
  const ResourceSpec spec = allow(UnitEntry{"nginx.service", "-q"});
  EXPECT_EQ(lock(spec), "unit/nginx.service");
  EXPECT_EQ(lock(with(spec, "ServiceName", "nginx")), "unit/nginx.service");
  EXPECT_EQ(granted<ServiceGrant>(spec).parameters, "-q");
}

TEST_F(RootsFileTest, AnAgentGetsItsParametersAsRootSpellsThem) {
  allow(AgentEntry{program, {{"state", "x"}}});
  const ResourceSpec spec = spec_for(AgentEntry{program, {{"STATE", "x"}}});
  EXPECT_EQ(granted<ScriptGrant>(spec).parameters, (model::PropertyTexts{{"state", "x"}}));
  for (const char* name : {"state", "scriptfilepath", "more"})
    for (const std::string& value : {std::string(), std::string("x"), program})
      EXPECT_EQ(status(with(spec, name, value)), 5U) << name << '=' << value;
  EXPECT_EQ(status(spec_for(AgentEntry{program})), 5U);
}

TEST_F(RootsFileTest, EveryProgramRequiresFencingUnlessItEndsWithItsProcesses) {
  for (Entry entry : {Entry(ApplicationEntry{program}), Entry(UnitEntry{"a.service"}), Entry(AgentEntry{program}),
                      Entry(DllEntry{"My Type", program})}) {
    EXPECT_TRUE(std::get<Grant>(grant_of(entry)).lingers) << lock_of(entry);
    std::visit([](auto& each) { each.ends_with_processes = true; }, entry);
    EXPECT_FALSE(std::get<Grant>(grant_of(entry)).lingers) << lock_of(entry);
  }
}

TEST_F(RootsFileTest, AnAgentLingersByDefaultAndIsFoundByItsLock) {
  const std::string its_lock = lock(allow(AgentEntry{program}));
  EXPECT_TRUE(permissions->find(its_lock).value().lingers);
  allow(AgentEntry{program, {}, true});
  EXPECT_FALSE(permissions->find(its_lock).value().lingers);
  EXPECT_FALSE(permissions->find(lock(allow(ApplicationEntry{program}))));
  top.file("program", "", 0777);
  EXPECT_FALSE(permissions->find(its_lock));
}

// Machines of different versions have to agree. The digests are those of printf 'a\0b c\0/\0' and '/x/A\0P\0v\0'.
TEST(Lock, IsTheSameOnAllMachinesForTheSameThing) {
  EXPECT_EQ(lock_of(ApplicationEntry{"a 'b c'"}), "application/a-59d6ca6f031217419d1981b908d95e7d");
  EXPECT_EQ(lock_of(ApplicationEntry{"a  \"b c\"", "/.", false, "u"}), lock_of(ApplicationEntry{"a 'b c'"}));
  EXPECT_NE(lock_of(ApplicationEntry{"a b c"}), lock_of(ApplicationEntry{"a 'b c'"}));
  EXPECT_EQ(lock_of(AgentEntry{"/x//A", {{"p", "v"}}, true}), "agent/A-a48f8f39a5c963d05522cf51f9964341");
  EXPECT_TRUE(lock_of(AgentEntry{"/a b$"}).starts_with("agent/a_b_-"));
}

TEST_F(RootsFileTest, ARefusalEndsWithACommandThatIsSafeToPaste) {
  const std::pair<std::string, std::string> rows[] = {{"Web", "Web"},
                                                      {"a; $(b)", "'a; $(b)'"},
                                                      {"a'; b '", "1234-abcd"},
                                                      {"--yes", "1234-abcd"},
                                                      {"a\nb", "1234-abcd"}};
  for (const auto& [name, word] : rows) {
    assignment.name = name;
    EXPECT_EQ(refusal(spec_for(ApplicationEntry{"b; c"})).why,
              "Root has not allowed a Generic Application with these properties on n1. To allow it, run as root on n1: "
              "clusnode allow " +
                  word);
  }
  assignment.resource_id = "'";
  EXPECT_TRUE(refusal(address_spec("10.0.0.99")).why.ends_with("clusnode allow RESOURCE"));
}

TEST_F(RootsFileTest, AFileThatIsWrongOpenOrGonePermitsNothingUntilItIsMended) {
  rules.watchdog = Watchdog{top.file("stand-in", "", 0600), 5'000};
  const ResourceSpec spec = address_spec("10.0.0.20");
  const std::pair<std::function<void()>, const char*> damages[] = {
      {[&] { top.file("resources.json", "{\"format\": 1,\n\"x\": 1}", 0644); }, "line 2: x is not a known key"},
      {[&] { top.file("resources.json", text_of(rules), 0664); }, "Other users can write"},
      {[&] { std::filesystem::remove(top / "resources.json"); }, "clusnode allow Web"}};
  for (const auto& [damage, why] : damages) {
    save();
    EXPECT_EQ(status(spec), 0U);
    EXPECT_EQ(permissions->watchdog().value().timeout_ms, 5'000);
    damage();
    EXPECT_EQ(status(spec), 5U);
    EXPECT_NE(refusal(spec).why.find(why), std::string::npos) << refusal(spec).why;
    EXPECT_FALSE(permissions->judge(name_spec("web").name, reserved));
    EXPECT_FALSE(permissions->watchdog());
  }
}

std::string random_text(std::mt19937& random) {
  const std::string_view pieces[] = {"a", "B", "0", " ", "/", ".", ";", "\n", "''", "\\\\", "$", "=", "\xC3\xA4"};
  std::string text;
  for (auto count = 1 + random() % 4; count > 0; --count) text += pieces[random() % std::size(pieces)];
  return text;
}

ResourceSpec changed_at_random(ResourceSpec spec, std::mt19937& random) {
  const auto property = std::next(spec.properties.begin(), static_cast<int>(random() % spec.properties.size()));
  std::string& value = property->second;
  const std::size_t at = random() % value.size();
  if (property->first == "UseNetworkName") {
    value = value == "0" ? "1" : "0";
  } else if (const auto how = random() % 5; how == 0) {
    value.insert(random() % (value.size() + 1), random_text(random));
  } else if (how == 1) {
    value.erase(at, 1);
  } else if (how == 2) {
    value[at] = static_cast<char>(value[at] ^ (1 << random() % 8));
  } else if (how == 3) {
    value += std::string(1, '\0') + random_text(random);
  } else {
    spec.properties.erase(property);
  }
  return spec;
}

TEST_F(RootsFileTest, NoSpecThatDiffersFromAnEntryIsGranted) {
  for (unsigned seed = 1; seed <= 60; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    const Entry entries[] = {ApplicationEntry{program + ' ' + random_text(random), top / "", random() % 2 == 0},
                             UnitEntry{"u" + std::to_string(seed) + ".service", random_text(random)},
                             AgentEntry{program, {{"p", random_text(random)}, {"q", random_text(random)}}}};
    rules.entries.clear();
    const ResourceSpec spec = allow(entries[seed % std::size(entries)]);
    ASSERT_EQ(status(spec), 0U) << refusal(spec).why;
    for (int round = 0; round < 40; ++round) {
      const ResourceSpec changed = changed_at_random(spec, random);
      ASSERT_EQ(status(changed), 5U) << testing::PrintToString(changed.properties);
    }
  }
}

TEST_F(RootsFileTest, AHealthCheckIsOnlyTheOneThatRootHasAllowedAndKeepsTheLock) {
  const std::string url = "http://localhost:8080/well";
  for (Entry entry : {Entry(UnitEntry{"nginx.service"}), Entry(ApplicationEntry{top.file("server")})}) {
    const ResourceSpec plain = allow(entry), checked = with(plain, "healthcheckurl", url);
    const Grant before = std::get<Grant>(judge(plain));
    EXPECT_FALSE(before.health_check);
    EXPECT_EQ(text_of(Rules{.entries = {entry}}).find("health_check"), std::string::npos);
    EXPECT_TRUE(std::holds_alternative<Outcome>(judge(checked)));

    if (auto* const unit = std::get_if<UnitEntry>(&entry)) unit->health_check = url;
    if (auto* const application = std::get_if<ApplicationEntry>(&entry)) application->health_check = url;
    allow(entry);
    const Grant after = std::get<Grant>(judge(checked));
    EXPECT_EQ(after.health_check.value().url, url);
    EXPECT_EQ(after.lock, before.lock);
    EXPECT_TRUE(std::holds_alternative<Grant>(judge(plain)));
    for (const char* other : {"http://localhost:8081/well", "http://localhost:8080/", "no URL"})
      EXPECT_TRUE(std::holds_alternative<Outcome>(judge(with(plain, "HealthCheckUrl", other)))) << other;
  }
}

}  // namespace
}  // namespace clus::runner
