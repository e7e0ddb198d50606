// Security descriptors of keys: kept and told, in parts.
#include <cstring>

#include "../guard_page.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {

using namespace std::string_literals;

constexpr SECURITY_INFORMATION kOwner = OWNER_SECURITY_INFORMATION, kGroup = GROUP_SECURITY_INFORMATION,
                               kDacl = DACL_SECURITY_INFORMATION, kSacl = SACL_SECURITY_INFORMATION;
constexpr WORD kDaclPresent = 0x0004, kDaclProtected = 0x1000, kSaclPresent = 0x0010, kSelfRelative = 0x8000;

// ---- parts of descriptors, byte by byte -----------------------------------------------------------------------------

std::string sid(unsigned char authority, std::vector<DWORD> sub_authorities) {
  std::string bytes{1, static_cast<char>(sub_authorities.size()), 0, 0, 0, 0, 0, static_cast<char>(authority)};
  for (const DWORD number : sub_authorities)
    for (int i = 0; i < 4; ++i) bytes += static_cast<char>(number >> (8 * i));
  return bytes;
}

const std::string kSystem = sid(5, {18}), kAdministrators = sid(5, {32, 544}), kEveryone = sid(1, {0});

std::string ace(unsigned char type, DWORD mask, const std::string& who) {
  std::string bytes{static_cast<char>(type), 0, static_cast<char>(8 + who.size()), 0};
  for (int i = 0; i < 4; ++i) bytes += static_cast<char>(mask >> (8 * i));
  return bytes + who;
}

std::string acl(const std::vector<std::string>& aces) {
  std::string body;
  for (const auto& each : aces) body += each;
  return std::string{2, 0, static_cast<char>(8 + body.size()), 0, static_cast<char>(aces.size()), 0, 0, 0} + body;
}

const std::string kOnlyEveryone = acl({ace(0, 0x20019, kEveryone)});

struct Parts {
  WORD control = 0;
  std::string owner, group, sacl, dacl;        // empty: not there
  bool operator==(const Parts&) const = default;
};

std::string self_relative(const Parts& parts) {
  SECURITY_DESCRIPTOR_RELATIVE head = {};
  head.Revision = 1;
  head.Control = static_cast<WORD>(parts.control | kSelfRelative);
  std::string body;
  const auto put = [&](const std::string& part) -> DWORD {
    if (part.empty()) return 0;
    body += part;
    return static_cast<DWORD>(sizeof head + body.size() - part.size());
  };
  head.Owner = put(parts.owner);
  head.Group = put(parts.group);
  head.Sacl = put(parts.sacl);
  head.Dacl = put(parts.dacl);
  return std::string(reinterpret_cast<const char*>(&head), sizeof head) + body;
}

// A descriptor of pointers, as the compiler lays it out.
struct Absolute {
  BYTE revision = 1, reserved = 0;
  WORD control = 0;
  const void *owner = nullptr, *group = nullptr, *sacl = nullptr, *dacl = nullptr;
};

std::size_t sid_size(const char* bytes) { return 8 + 4 * static_cast<std::size_t>(static_cast<unsigned char>(bytes[1])); }
std::size_t acl_size(const char* bytes) {
  return static_cast<unsigned char>(bytes[2]) | static_cast<std::size_t>(static_cast<unsigned char>(bytes[3])) << 8;
}

Parts parts_of(const std::string& bytes) {
  SECURITY_DESCRIPTOR_RELATIVE head = {};
  if (bytes.size() < sizeof head) return {};
  std::memcpy(&head, bytes.data(), sizeof head);
  EXPECT_EQ(head.Revision, 1);
  EXPECT_EQ(head.Control & kSelfRelative, kSelfRelative);
  const auto part = [&](DWORD offset, auto size) {
    if (offset == 0) return std::string();
    EXPECT_EQ(offset % 4, 0U);
    EXPECT_LE(offset + 8, bytes.size());
    return bytes.substr(offset, size(bytes.data() + offset));
  };
  return {static_cast<WORD>(head.Control & ~kSelfRelative), part(head.Owner, sid_size), part(head.Group, sid_size),
          part(head.Sacl, acl_size), part(head.Dacl, acl_size)};
}

class KeySecurity : public RegistryTest {
 protected:
  KeySecurity() : key_(created(root(), "A")) {}
  HKEY key() const { return key_.get(); }

  static LONG set_parts(HKEY key, SECURITY_INFORMATION which, std::string descriptor) {
    return ClusterRegSetKeySecurity(key, which, descriptor.data());
  }
  static Parts told(HKEY key, SECURITY_INFORMATION which) {
    DWORD size = 0;
    EXPECT_EQ(ClusterRegGetKeySecurity(key, which, nullptr, &size), LONG{ERROR_INSUFFICIENT_BUFFER});
    std::string bytes(size, '?');
    EXPECT_EQ(ClusterRegGetKeySecurity(key, which, bytes.data(), &size), kOk);
    EXPECT_EQ(size, bytes.size());
    return parts_of(bytes);
  }

  const Key key_;
};

TEST_F(KeySecurity, is_full_control_of_administrators_and_system_at_first) {
  const Parts all = told(key(), kOwner | kGroup | kDacl | kSacl);
  EXPECT_EQ(all.owner, kAdministrators);
  EXPECT_EQ(all.group, kAdministrators);
  EXPECT_EQ(all.control, kDaclPresent);
  EXPECT_EQ(all.sacl, "");
  EXPECT_NE(all.dacl.find(kSystem), std::string::npos);
  EXPECT_NE(all.dacl.find(kAdministrators), std::string::npos);
}

TEST_F(KeySecurity, is_told_in_the_parts_asked_for) {
  const Parts all = told(key(), kOwner | kGroup | kDacl);
  EXPECT_EQ(told(key(), kOwner), (Parts{0, all.owner, "", "", ""}));
  EXPECT_EQ(told(key(), kGroup), (Parts{0, "", all.group, "", ""}));
  EXPECT_EQ(told(key(), kDacl), (Parts{kDaclPresent, "", "", "", all.dacl}));
  EXPECT_EQ(told(key(), kSacl), (Parts{}));
  EXPECT_EQ(told(key(), kOwner | 0x80000000), (Parts{0, all.owner, "", "", ""})) << "with a bit that is no part";
}

TEST_F(KeySecurity, is_stored_by_the_buffer_rule) {
  DWORD size = 0;
  ASSERT_EQ(ClusterRegGetKeySecurity(key(), kDacl, nullptr, &size), LONG{ERROR_INSUFFICIENT_BUFFER});
  const DWORD needed = size;
  EXPECT_GT(needed, sizeof(SECURITY_DESCRIPTOR_RELATIVE));
  size = 1'000;
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), kDacl, nullptr, &size), LONG{ERROR_INSUFFICIENT_BUFFER}) << "a null buffer has no room";
  GuardedBytes small(needed - 1), enough(needed);
  size = needed - 1;
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), kDacl, small.get(), &size), LONG{ERROR_INSUFFICIENT_BUFFER});
  EXPECT_EQ(size, needed);
  for (DWORD i = 0; i < needed - 1; ++i) ASSERT_EQ(small.get()[i], 0xCC);
  SetLastError(kUntouched);
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), kDacl, enough.get(), &size), kOk);
  EXPECT_EQ(size, needed);
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(KeySecurity, is_set_in_the_parts_named) {
  const Parts before = told(key(), kOwner | kGroup | kDacl | kSacl);
  const std::string given = self_relative({kDaclPresent | kSaclPresent, kEveryone, kSystem, acl({}), kOnlyEveryone});
  ASSERT_EQ(set_parts(key(), kDacl, given), kOk);
  Parts expected = before;
  expected.dacl = kOnlyEveryone;
  EXPECT_EQ(told(key(), kOwner | kGroup | kDacl | kSacl), expected);
  ASSERT_EQ(set_parts(key(), kOwner, given), kOk);
  expected.owner = kEveryone;
  EXPECT_EQ(told(key(), kOwner | kGroup | kDacl | kSacl), expected);
  ASSERT_EQ(ClusterRegSetKeySecurityEx(key(), kGroup | kSacl, const_cast<char*>(given.data()), wide("audit").c_str()), kOk);
  expected.group = kSystem;
  expected.sacl = acl({});
  expected.control = kDaclPresent | kSaclPresent;
  EXPECT_EQ(told(key(), kOwner | kGroup | kDacl | kSacl), expected);
  EXPECT_NE(log_text().find("audit"), std::string::npos);
}

TEST_F(KeySecurity, is_taken_from_a_descriptor_of_pointers_too) {
  Absolute absolute;
  absolute.control = kDaclPresent | kDaclProtected;
  absolute.owner = kSystem.data();
  absolute.dacl = kOnlyEveryone.data();
  ASSERT_EQ(ClusterRegSetKeySecurity(key(), kOwner | kDacl, &absolute), kOk);
  EXPECT_EQ(told(key(), kOwner | kDacl), (Parts{kDaclPresent | kDaclProtected, kSystem, "", "", kOnlyEveryone}));
}

TEST_F(KeySecurity, may_have_a_null_dacl_or_none) {
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", ""})), kOk);
  EXPECT_EQ(told(key(), kDacl), (Parts{kDaclPresent, "", "", "", ""}));
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({0, "", "", "", ""})), kOk);
  EXPECT_EQ(told(key(), kDacl), (Parts{}));
}

TEST_F(KeySecurity, that_is_none_is_refused_and_changes_nothing) {
  const Parts before = told(key(), kOwner | kGroup | kDacl | kSacl);
  const LONG refused = ERROR_INVALID_PARAMETER;
  std::string revision = self_relative({kDaclPresent, kEveryone, kSystem, "", kOnlyEveryone});
  revision[0] = 2;
  EXPECT_EQ(set_parts(key(), kDacl, revision), refused);
  EXPECT_EQ(set_parts(key(), kOwner, self_relative({0, "", kSystem, "", ""})), refused) << "no owner in it";
  EXPECT_EQ(set_parts(key(), kGroup, self_relative({0, kSystem, "", "", ""})), refused) << "no group in it";
  std::string bad_sid = kSystem;
  bad_sid[0] = 2;
  EXPECT_EQ(set_parts(key(), kOwner, self_relative({0, bad_sid, "", "", ""})), refused);
  bad_sid = kSystem;
  bad_sid[1] = 16;
  EXPECT_EQ(set_parts(key(), kOwner, self_relative({0, bad_sid, "", "", ""})), refused) << "too many sub-authorities";
  std::string bad_acl = kOnlyEveryone;
  bad_acl[0] = 5;
  EXPECT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", bad_acl})), refused);
  bad_acl = kOnlyEveryone;
  bad_acl[2] = 4;
  EXPECT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", bad_acl})), refused) << "shorter than its head";
  bad_acl = kOnlyEveryone;
  bad_acl[4] = 2;
  EXPECT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", bad_acl})), refused) << "an entry that is not there";
  bad_acl = kOnlyEveryone;
  bad_acl[10] = 100;
  EXPECT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", bad_acl})), refused) << "an entry beyond its end";
  EXPECT_EQ(told(key(), kOwner | kGroup | kDacl | kSacl), before);
}

TEST_F(KeySecurity, needs_its_arguments) {
  DWORD size = 0;
  std::string descriptor = self_relative({kDaclPresent, "", "", "", kOnlyEveryone});
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), kDacl, nullptr, nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), 0, nullptr, &size), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegGetKeySecurity(key(), 0x10, nullptr, &size), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegGetKeySecurity(nullptr, kDacl, nullptr, &size), LONG{ERROR_INVALID_HANDLE});
  EXPECT_EQ(ClusterRegSetKeySecurity(key(), kDacl, nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegSetKeySecurity(key(), 0, descriptor.data()), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegSetKeySecurity(nullptr, kDacl, descriptor.data()), LONG{ERROR_INVALID_HANDLE});
  EXPECT_EQ(ClusterRegSetKeySecurityEx(nullptr, kDacl, descriptor.data(), nullptr), LONG{ERROR_INVALID_HANDLE});
}

TEST_F(KeySecurity, needs_the_right_to_read_it) {
  DWORD size = 0;
  EXPECT_EQ(ClusterRegGetKeySecurity(opened(root(), "A", KEY_QUERY_VALUE).get(), kDacl, nullptr, &size), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(ClusterRegGetKeySecurity(opened(root(), "A", KEY_READ).get(), kDacl, nullptr, &size), LONG{ERROR_INSUFFICIENT_BUFFER});
}

TEST_F(KeySecurity, is_not_changed_through_a_cluster_opened_for_reading) {
  const Cluster reading(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr));
  const Key key(GetClusterKey(reading.get(), MAXIMUM_ALLOWED));
  EXPECT_EQ(set_parts(key.get(), kDacl, self_relative({kDaclPresent, "", "", "", kOnlyEveryone})), LONG{ERROR_ACCESS_DENIED});
}

TEST_F(KeySecurity, is_that_of_the_nearest_key_above_that_has_one) {
  const Key below = created(key(), "B\\C");
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", kOnlyEveryone})), kOk);
  EXPECT_EQ(told(below.get(), kDacl).dacl, kOnlyEveryone);
  ASSERT_EQ(set_parts(below.get(), kOwner, self_relative({0, kSystem, "", "", ""})), kOk);
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", acl({})})), kOk);
  EXPECT_EQ(told(below.get(), kOwner | kDacl), (Parts{kDaclPresent, kSystem, "", "", kOnlyEveryone})) << "its own since it was set";
  EXPECT_EQ(told(opened(key(), "B").get(), kDacl).dacl, acl({}));
}

TEST_F(KeySecurity, is_not_enforced) {
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", acl({})})), kOk);
  EXPECT_EQ(set(opened(root(), "A", KEY_ALL_ACCESS).get(), "v", "1"), DWORD{ERROR_SUCCESS});
}

TEST_F(KeySecurity, goes_with_its_key) {
  ASSERT_EQ(set_parts(key(), kDacl, self_relative({kDaclPresent, "", "", "", kOnlyEveryone})), kOk);
  ASSERT_EQ(delete_key(root(), "A"), kOk);
  EXPECT_NE(told(created(root(), "A").get(), kDacl).dacl, kOnlyEveryone);
}

}  // namespace
}  // namespace clus::test
