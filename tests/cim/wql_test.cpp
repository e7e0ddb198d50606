#include "lab.hpp"

namespace clus::cim {
namespace {

TEST(Path, TakesAKeyInSingleQuotesLiterally) {
  EXPECT_EQ(parse_path(R"(//N1/root/mscluster:MSCluster_ClusterSharedVolume='C:\Volume1')").path(),
            R"(\\N1\root\MSCluster:MSCluster_ClusterSharedVolume.Name="C:\\Volume1")");
}

TEST(Path, ThatIsMalformedHugeOrNestedIsRefused) {
  for (const std::string& text :
       Texts{"", "MSCluster_Node.", "MSCluster_Node='N1", "MSCluster_Node=NULL", "MSCluster_Service.Name='x'",
             "MSCluster_Node='" + std::string(kLongestQuery, 'x') + "'",
             "MSCluster_ClusterToNode.Dependent='MSCluster_ClusterToNode'"})
    EXPECT_EQ(failure_of([&] { parse_path(text); }), 0x8004103A) << text.substr(0, 80);
}

TEST(Query, TellsWhatWindowsLacksFromWhatIsNotSupported) {
  EXPECT_EQ(failure_of([] { parse_query("SELECT * FROM MSCluster_Nothing"); }), 0x80041010);
  EXPECT_EQ(failure_of([] { parse_query("SELECT * FROM MSCluster_EventStateChange"); }), 0x8004100C);
  EXPECT_EQ(failure_of([] { class_named("MSCluster_Resource")->method("Explode"); }), 0x8004102E);
  EXPECT_EQ(failure_of([] { class_named("MSCluster_Cluster")->method("verifypath"); }), 0x8004100C);
}

TEST(Query, OfEventsNeedsAnIntervalAClassAndKnownMembers) {
  for (const std::string rest :
       {"WHERE TargetInstance ISA 'MSCluster_Node'", "WITHIN 1", "WITHIN 0 WHERE TargetInstance ISA 'MSCluster_Node'",
        "WITHIN 1 WHERE TargetInstance ISA 'MSCluster_Node' AND TargetInstance.Nome = 1"})
    EXPECT_EQ(failure_of([&] { parse_event_query("SELECT * FROM __InstanceModificationEvent " + rest); }), 0x80041017)
        << rest;
}

TEST(Query, OfAComputersEventsIsValidButNotSupported) {
  const char* const query = "SELECT * FROM __InstanceOperationEvent WITHIN 1 WHERE TargetInstance ISA 'Win32_Service'";
  EXPECT_EQ(failure_of([&] { parse_event_query(query); }), 0x8004100C);
}

TEST(Time, IsReadInEachFormAsUtc) {
  for (const char* text :
       {"20260201003000.000000+060", "2026-01-31 23:30", "2026-01-31T23:30:00Z", "1/31/2026 23:30:00"})
    EXPECT_EQ(convert(text, {Scalar::DateTime}), Value("20260131233000.000000+000")) << text;
  EXPECT_FALSE(convert("2026-02-30", {Scalar::DateTime}));
  EXPECT_EQ(time_of_filetime(116'444'736'000'000'010), "19700101000000.000001+000");
}

}  // namespace
}  // namespace clus::cim
