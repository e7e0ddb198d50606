#include "node/site/etcd_version.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace clus::node {
namespace {

bool has_flag(const EtcdVersion& version, const std::string& flag) {
  const auto flags = flags_for(version);
  return std::find(flags.begin(), flags.end(), flag) != flags.end();
}

TEST(EtcdVersions, are_three_numbers) {
  EXPECT_EQ(parse_etcd_version("3.5.16\nGit SHA"), (EtcdVersion{3, 5, 16}));
  EXPECT_EQ(parse_etcd_version("3.6.0-rc.1"), (EtcdVersion{3, 6, 0}));
  for (const char* text : {"", "3", "3.5", "3.5.", "3.-5.1", "not_decided", "3.2147483647.1", "3.5.99999999999"})
    EXPECT_EQ(parse_etcd_version(text), std::nullopt) << text;
}

TEST(EtcdVersions, get_only_flags_that_they_know) {
  EXPECT_EQ(flags_for({3, 4, 23}),
            (std::vector<std::string>{"--experimental-peer-skip-client-san-verification", "--snapshot-count=1000",
                                      "--max-wals=2", "--max-snapshots=2"}));
  EXPECT_EQ(flags_for({3, 5, 13}), flags_for({3, 4, 23}));
  EXPECT_TRUE(has_flag({3, 5, 14}, "--experimental-snapshot-catchup-entries=1000"));
  EXPECT_EQ(flags_for({3, 7, 0}),
            (std::vector<std::string>{"--peer-skip-client-san-verification", "--snapshot-count=1000", "--max-wals=2",
                                      "--snapshot-catchup-entries=1000", "--max-snapshots=2"}));
  EXPECT_EQ(flags_for({3, 6, 0}), flags_for({3, 7, 0}));
  EXPECT_FALSE(has_flag({3, 8, 0}, "--max-snapshots=2"));
}

TEST(EtcdVersions, that_fail_on_a_unix_socket_get_none) {
  for (const EtcdVersion version : {EtcdVersion{3, 4, 27}, {3, 5, 13}, {3, 6, 0}}) EXPECT_TRUE(serves_socket(version));
  for (const EtcdVersion version : {EtcdVersion{3, 4, 28}, {3, 4, 45}, {3, 5, 12}})
    EXPECT_FALSE(serves_socket(version));
}

TEST(EtcdVersions, that_cannot_be_the_member_are_told_the_way) {
  constexpr EtcdVersion k34{3, 4, 23}, k35{3, 5, 16}, k36{3, 6, 4};
  const struct {
    const char* what;
    EtcdVersion version;
    EtcdSurroundings around;
    std::string said;  // empty: nothing
  } rows[] = {
      {"too old", {3, 4, 21}, {}, "3.4.22 or newer"},
      {"the oldest", {3, 4, 22}, {}, ""},
      {"loses changes", {3, 5, 5}, {}, "3.5.6 or newer"},
      {"mended", {3, 5, 6}, {}, ""},
      {"another major version", {4, 0, 0}, {}, "only etcd 3"},
      {"older than the site", k34, {.site = k35}, "Install etcd 3.5"},
      {"an older patch", {3, 5, 9}, {.site = k35, .before = k35}, ""},
      {"one step", k35, {.site = k34, .before = k34, .has_peers = true}, ""},
      {"back before the site has moved", k34, {.site = k34, .before = k35}, ""},
      {"two steps from the site", k36, {.site = k34}, "to etcd 3.5 first"},
      {"two steps from its data", k36, {.before = k34}, "to etcd 3.5 first"},
      {"with learners in its data", k36, {.before = k35, .has_peers = true}, "3.5.26"},
      {"alone, so without learners", k36, {.before = k35}, ""},
      {"by way of the mended one", k36, {.before = EtcdVersion{3, 5, 26}, .has_peers = true}, ""},
  };
  for (const auto& row : rows) {
    const std::string objection = objection_to(row.version, row.around);
    EXPECT_EQ(objection.empty(), row.said.empty()) << row.what << ": " << objection;
    EXPECT_NE(objection.find(row.said), std::string::npos) << row.what << ": " << objection;
  }
}

}  // namespace
}  // namespace clus::node
