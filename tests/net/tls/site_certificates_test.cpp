#include "certificates/site_certificates.hpp"

#include <gtest/gtest.h>
#include <openssl/pem.h>

#include "../released_certificate.hpp"
#include "../site.hpp"
#include "http/http_server.hpp"
#include "net/tls/certificate_reader.hpp"

namespace clus::net {
namespace {

using test::machine_authorities;
using test::site;

bool is_served(const Identity& client, const Identity& by) {
  HttpServer server([](const Request&, Reply reply) { reply.answer(200, "{}"); });
  const auto port = server.listen({"127.0.0.1", 0, test::tls(by)});
  return static_cast<bool>(ask_once({"127.0.0.1", *port, test::tls(client)}, "/", "{}", test::soon()));
}

bool has_begun_in_1970(const std::string& pem) {
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> text(BIO_new_mem_buf(pem.c_str(), -1), BIO_free_all);
  const std::unique_ptr<X509, decltype(&X509_free)> read(PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr),
                                                         X509_free);
  return ASN1_TIME_cmp_time_t(X509_get0_notBefore(read.get()), 0) == 0;
}

// The one trusts the authority of machines as the release has derived it, and the other today's authority of programs.
TEST(SiteCertificatesTest, derive_the_same_authorities_for_ever) {
  EXPECT_TRUE(is_served(test::released_program(), test::machine()));
  EXPECT_FALSE(is_served(test::released_program(), test::machine(site(2))));
}

TEST(SiteCertificatesTest, are_valid_on_a_machine_whose_clock_begins_anew) {
  for (const std::string& pem : {machine_authorities(site()), program_authorities(site()), test::machine().certificate,
                                 test::program().certificate})
    EXPECT_TRUE(has_begun_in_1970(pem));
}

TEST(SiteCertificatesTest, for_reading_or_for_one_machine_are_refused_by_a_server_that_knows_neither) {
  const Identity reader = *reader_identity(site(), "backup", std::chrono::days(1));
  const Identity local = *local_identity(site(), "here", "id-1");
  Identity server = test::machine();
  EXPECT_FALSE(is_served(reader, server));
  EXPECT_FALSE(is_served(local, server));
  server.authorities += reader_authorities(site()) + local_authorities(site(), "id-2");
  EXPECT_TRUE(is_served(reader, server));
  EXPECT_FALSE(is_served(local, server));
  server.authorities += local_authorities(site(), "id-1");
  EXPECT_TRUE(is_served(local, server));
}

TEST(SiteCertificatesTest, tell_their_holder_by_the_authority_and_not_by_the_name) {
  const auto holder = [](const Identity& identity) { return holder_of(facts_in_pem(identity.certificate)); };
  EXPECT_EQ(holder(test::machine()), Holder::Machine);
  EXPECT_EQ(holder(test::released_program()), Holder::Program);
  EXPECT_EQ(holder(*reader_identity(site(), "x, machines", std::chrono::days(1))), Holder::Reader);
  EXPECT_EQ(holder(*local_identity(site(), "here", "id-1")), Holder::LocalProgram);
}

TEST(SiteCertificatesTest, have_the_facts_that_openssl_prints) {
  const CertificateFacts facts = facts_in_pem(test::released_program().certificate);
  EXPECT_EQ(facts.name, "released");
  EXPECT_EQ(facts.serial, "6A13F87CB72FCF022EAB11F7B29602E8");
  EXPECT_EQ(facts.expires_ms, 4'951'870'204'000);  // 2126-12-02 07:30:04 UTC
  EXPECT_EQ(facts_in_pem("no certificate").serial, "");
}

TEST(SiteCertificatesTest, have_an_authority_for_each_key_and_purpose) {
  SiteKeys keys = site();
  keys.push_back(site(2).front());
  EXPECT_EQ(machine_authorities(keys), machine_authorities(site()) + machine_authorities(site(2)));
  EXPECT_NE(machine_authorities(site()), program_authorities(site()));
}

// The machines of a site get a new key one after the other.
TEST(SiteCertificatesTest, serve_those_who_sign_with_any_key_that_is_trusted) {
  const SiteKeys before = site(1), both = {site(1).front(), site(2).front()},
                 turned = {site(2).front(), site(1).front()};
  const auto trusts = [](const SiteKeys& mine, const SiteKeys& theirs) {
    return is_served(test::program(mine), test::machine(theirs));
  };
  EXPECT_TRUE(trusts(before, both));
  EXPECT_TRUE(trusts(both, turned));
  EXPECT_TRUE(trusts(turned, both));
  EXPECT_FALSE(trusts(before, turned));
}

TEST(SiteCertificatesTest, are_for_names_that_can_be_written_in_them) {
  EXPECT_TRUE(machine_identity(site(), std::string(64, 'n'), {"n1", "n1.example.org", "10.0.0.1", "fd00::1"}));
  EXPECT_TRUE(program_identity(site(), "B\xC3\xBCro", std::chrono::days(1)));
  for (const std::string& name : {std::string(), std::string(65, 'n'), std::string("\xFF")})
    EXPECT_EQ(machine_identity(site(), name, {}).error(), Error::InvalidName);
  for (const std::string host : {"", "n1,DNS:n2", "a b", "10.0.0.1/24"})
    EXPECT_EQ(machine_identity(site(), "n1", {host}).error(), Error::InvalidName) << host;
}

}  // namespace
}  // namespace clus::net
