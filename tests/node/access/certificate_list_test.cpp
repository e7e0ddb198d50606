#include "node/access/certificate_list.hpp"

#include <gtest/gtest.h>

#include "store/open.hpp"

namespace clus::node {
namespace {

class CertificateList : public testing::Test {
 protected:
  net::CertificateFacts issue(const std::string& name, const std::string& serial) {
    net::CertificateFacts facts{.name = name, .serial = serial};
    list_as_issued(store_, entry_for(facts), 10);
    return facts;
  }
  bool counts(const net::CertificateFacts& facts) { return !*is_revoked(store_, facts); }

  const store::Opened opened_ = store::open_memory();
  store::Store& store_ = *opened_.store;
};

TEST_F(CertificateList, revokes_one_certificate_and_not_its_namesake) {
  const auto lost = issue("backup", "A1"), kept = issue("backup", "A2");
  EXPECT_EQ(revoke_certificate(store_, {.serial = "A1"}, 20).name, "backup");
  EXPECT_FALSE(counts(lost));
  EXPECT_TRUE(counts(kept));
}

TEST_F(CertificateList, revokes_one_that_it_has_never_seen) {
  const net::CertificateFacts unlisted{.name = "old", .serial = "B1"};
  EXPECT_TRUE(counts(unlisted));
  revoke_certificate(store_, {.serial = "B1"}, 20);
  EXPECT_FALSE(counts(unlisted));
}

TEST_F(CertificateList, revokes_what_a_name_has_now_and_lets_it_have_a_new_one) {
  const auto listed = issue("Backup", "A1"), other = issue("backup2", "A2");
  EXPECT_EQ(revoke_name(store_, "bACKUP", 20).size(), 1u);
  EXPECT_FALSE(counts(listed));
  EXPECT_FALSE(counts({.name = "backup", .serial = "B1"}));
  EXPECT_TRUE(counts(other));
  EXPECT_TRUE(counts(issue("backup", "A3")));
}

TEST_F(CertificateList, shows_each_certificate_once_with_the_time_of_its_first_revocation) {
  issue("b", "A1");
  issue("a", "A2");
  revoke_certificate(store_, {.serial = "A1"}, 20);
  revoke_name(store_, "b", 30);
  std::string shown;
  for (const ListedCertificate& each : list_certificates(store_))
    shown += each.name + '/' + each.serial + '/' + std::to_string(each.revoked_ms) + ' ';
  EXPECT_EQ(shown, "a/A2/0 b//30 b/A1/20 ");
}

TEST_F(CertificateList, works_beside_a_damaged_entry) {
  ASSERT_TRUE(store_.txn({.then = {store::Put{"site/revoked/C1", "{"}}}));
  EXPECT_NE(list_certificates(store_).at(0).revoked_ms, 0);
  const auto listed = issue("backup", "A1");
  revoke_name(store_, "backup", 20);
  EXPECT_FALSE(counts(listed));
}

}  // namespace
}  // namespace clus::node
