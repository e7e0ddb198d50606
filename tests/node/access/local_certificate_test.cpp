#include "node/access/local_certificate.hpp"

#include <gtest/gtest.h>

#include "../../files.hpp"
#include "../../net/site.hpp"
#include "net/tls/certificate_reader.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

class LocalCertificateTest : public testing::Test {
 protected:
  LocalCertificate start() const {
    open_to_programs(files_, settings_, net::test::site());
    return {files_, net::test::site(), settings_.self, begin_};
  }
  net::Peer program_with_the_file(LocalCertificate::Time since) const {
    return {.origin = "127.0.0.1:5",
            .since = since,
            .certificate = net::facts_in_pem(*read_file(files_.local_certificate()))};
  }

  const test::Folder folder_;
  const Files files_{folder_.path()};
  const Settings settings_{.self = {.name = "n1", .id = "id-1"}};
  const LocalCertificate::Time begin_ = std::chrono::steady_clock::now(), due_ = begin_ + LocalCertificate::kLife;
};

TEST_F(LocalCertificateTest, counts_on_loopback_only) {
  const LocalCertificate local = start();
  net::Peer peer = program_with_the_file(begin_);
  EXPECT_TRUE(local.admits(peer));
  peer.origin = "10.0.0.1:5";
  EXPECT_FALSE(local.admits(peer));
}

TEST_F(LocalCertificateTest, of_an_earlier_start_counts_no_more) {
  start();
  const net::Peer kept = program_with_the_file(begin_);
  EXPECT_FALSE(start().admits(kept));
}

TEST_F(LocalCertificateTest, opens_no_connection_after_an_hour_but_keeps_those_that_it_has) {
  LocalCertificate local = start();
  const net::Peer connected = program_with_the_file(begin_),
                  late = program_with_the_file(due_ + std::chrono::seconds(1));
  local.renew_if_due(due_ - std::chrono::seconds(1));
  EXPECT_TRUE(local.admits(late));
  local.renew_if_due(due_);
  EXPECT_FALSE(local.admits(late));
  EXPECT_TRUE(local.admits(connected));
  EXPECT_TRUE(local.admits(program_with_the_file(late.since)));
  EXPECT_TRUE(local.is_new(late.since));
  EXPECT_FALSE(local.is_new(due_ + std::chrono::seconds(3)));
}

TEST_F(LocalCertificateTest, goes_on_counting_while_no_new_one_can_be_written) {
  LocalCertificate local = start();
  const net::Peer late = program_with_the_file(due_ + std::chrono::seconds(1));
  remove_all(files_.run());
  EXPECT_THROW(local.renew_if_due(due_), Refusal);
  EXPECT_TRUE(local.admits(late));
}

}  // namespace
}  // namespace clus::node
