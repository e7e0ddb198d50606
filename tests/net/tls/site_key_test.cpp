#include "certificates/site_key.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../../files.hpp"
#include "base/cause.hpp"

namespace clus::net {
namespace {

const std::string kKey = "00112233445566778899aabbccddeeff00112233445566778899AABBCCDDEEFF";

class SiteKeyTest : public testing::Test {
 protected:
  Result<SiteKeys> read(const std::string& text, mode_t permissions = 0600) const {
    const std::string path = folder_.write("site.key", text);
    ::chmod(path.c_str(), permissions);
    return read_site_keys(path);
  }
  static std::string cause_of(Error error) {
    cause::end_call(error);
    return std::string(cause::of_last_failure());
  }

  const clus::test::Folder folder_;
};

TEST_F(SiteKeyTest, is_made_once_and_read_again) {
  const std::string path = clus::test::utf8(folder_ / "new.key"), other = clus::test::utf8(folder_ / "other.key");
  ASSERT_TRUE(create_site_key(path));
  ASSERT_TRUE(create_site_key(other));
  const auto keys = read_site_keys(path);
  ASSERT_TRUE(keys);
  EXPECT_EQ(keys->size(), 1u);
  EXPECT_NE(*keys, *read_site_keys(other));
  EXPECT_EQ(create_site_key(path).error(), Error::AlreadyExists);
  EXPECT_EQ(*read_site_keys(path), *keys);
}

TEST_F(SiteKeyTest, stands_beside_others_and_comments) {
  const auto keys = read("# ours\n" + kKey + "\r\n\n" + std::string(64, '0') + "\n");
  ASSERT_TRUE(keys);
  ASSERT_EQ(keys->size(), 2u);
  EXPECT_EQ(keys->front()[1], 0x11);
  EXPECT_EQ(keys->front()[31], 0xFF);
  EXPECT_EQ(keys->back(), SiteKey{});
}

TEST_F(SiteKeyTest, that_is_damaged_is_refused_with_its_line) {
  for (const std::string& line : {kKey.substr(1), kKey + "0", "x" + kKey.substr(1)}) {
    EXPECT_EQ(read("#\n" + line + "\n").error(), Error::BadConfiguration);
    EXPECT_NE(cause_of(Error::BadConfiguration).find("line 2"), std::string::npos);
  }
  EXPECT_EQ(read("# empty\n").error(), Error::BadConfiguration);
}

TEST_F(SiteKeyTest, that_others_can_read_is_refused) {
  for (const mode_t permissions : {0640, 0604}) {
    EXPECT_EQ(read(kKey, permissions).error(), Error::AccessDenied);
    EXPECT_NE(cause_of(Error::AccessDenied).find("is accessible to other users"), std::string::npos);
  }
}

TEST_F(SiteKeyTest, that_is_missing_is_not_made_up) {
  EXPECT_EQ(read_site_keys(clus::test::utf8(folder_ / "none")).error(), Error::FileNotFound);
}

}  // namespace
}  // namespace clus::net
