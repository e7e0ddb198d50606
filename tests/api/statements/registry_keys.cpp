// What the functions for keys, values and security descriptors of the registry do and return.
#include "registry_calls.hpp"

namespace clus::test {
namespace {

Key key_of_its_own(World& w) { return created(w.key(), "Own"); }

// Creates the key Own, and returns the disposition.
DWORD create_own(World& w, DWORD options = 0) {
  HKEY key = nullptr;
  DWORD disposition = 0;
  EXPECT_EQ(ClusterRegCreateKey(w.key(), wide("Own").c_str(), options, KEY_READ, nullptr, &key, &disposition), kOk);
  ClusterRegCloseKey(key);
  return disposition;
}

std::uint64_t ticks(const FILETIME& time) { return std::uint64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime; }

struct KeyInfo {
  explicit KeyInfo(HKEY key) {
    EXPECT_EQ(ClusterRegQueryInfoKey(key, &subkeys, &longest_subkey, &values, &longest_name, &largest_value,
                                     &descriptor_bytes, &written),
              kOk);
  }
  DWORD subkeys = 0, longest_subkey = 0, values = 0, longest_name = 0, largest_value = 0, descriptor_bytes = 0;
  FILETIME written = {};
};

constexpr SECURITY_INFORMATION kOwner = OWNER_SECURITY_INFORMATION, kDacl = DACL_SECURITY_INFORMATION;
constexpr SECURITY_INFORMATION kAllParts = kOwner | GROUP_SECURITY_INFORMATION | kDacl | SACL_SECURITY_INFORMATION;

std::string descriptor(HKEY key, SECURITY_INFORMATION parts) {
  std::string bytes(4'096, '\0');
  auto cb = static_cast<DWORD>(bytes.size());
  EXPECT_EQ(ClusterRegGetKeySecurity(key, parts, bytes.data(), &cb), kOk);
  return bytes.substr(0, cb);
}

// Makes Everyone the owner, and returns that descriptor.
std::string give_away(HKEY key) {
  SECURITY_DESCRIPTOR_RELATIVE head = {};
  head.Revision = 1;
  head.Control = 0x8000;  // SE_SELF_RELATIVE
  head.Owner = sizeof head;
  std::string bytes = bytes_from(head) + std::string{1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0};
  EXPECT_EQ(ClusterRegSetKeySecurity(key, kOwner, bytes.data()), kOk);
  return bytes;
}

constexpr Statement kKeys[] = {
    {"3.1.4.2.30", "a key that does not exist is created, and the disposition says so",
     [](World& w) {
       EXPECT_EQ(create_own(w), DWORD{REG_CREATED_NEW_KEY});
       EXPECT_EQ(open_error(w.key(), "Own"), kOk);
     }},
    {"3.1.4.2.30", "a key that exists is opened unchanged, and the disposition says so",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(set(key.get(), "A", "1"), kSuccess);
       EXPECT_EQ(create_own(w), DWORD{REG_OPENED_EXISTING_KEY});
       EXPECT_EQ(get(key.get(), "A"), "1");
     }},
    {"3.1.4.2.30", "creating an empty name gives the key itself",
     [](World& w) { EXPECT_EQ(get_text(created(w.key(), "").get(), "ClusterName"), "C1"); }},
    {"3.1.4.2.30", "the options are ignored",
     [](World& w) { EXPECT_EQ(create_own(w, REG_OPTION_VOLATILE), DWORD{REG_CREATED_NEW_KEY}); }},
    {"3.1.4.2.30", "a new key has a default security descriptor",
     [](World& w) {
       EXPECT_GT(descriptor(key_of_its_own(w).get(), kDacl).size(), sizeof(SECURITY_DESCRIPTOR_RELATIVE));
     }},
    {"3.1.4.2.31", "a subkey is opened by its name",
     [](World& w) {
       EXPECT_EQ(subkeys_of(opened(w.key(), "Nodes").get()), (Names{"1", "2", "3"}));
     }},
    {"3.1.4.2.31", "opening an empty name gives the key itself",
     [](World& w) { EXPECT_EQ(get_text(opened(w.key(), "").get(), "ClusterName"), "C1"); }},
    {"3.1.4.2.32", "each subkey is enumerated, by its own name without the path",
     [](World& w) {
       created(w.key(), "Own\\One\\Below");
       created(w.key(), "Own\\Two");
       EXPECT_EQ(subkeys_of(key_of_its_own(w).get()), (Names{"One", "Two"}));
     }},
    {"3.1.4.2.32", "a subkey is enumerated with the time of its last change",
     [](World& w) {
       const Key key = key_of_its_own(w), below = created(key.get(), "Below");
       ASSERT_EQ(set(below.get(), "A", "1"), kSuccess);
       WCHAR name[8];
       DWORD cch = 8;
       FILETIME written = {};
       ASSERT_EQ(ClusterRegEnumKey(key.get(), 0, name, &cch, &written), kOk);
       EXPECT_EQ(ticks(written), ticks(KeyInfo(below.get()).written));
     }},
    {"page ClusterRegEnumKey", "the length of a name is told without the terminator",
     [](World& w) {
       WCHAR name[8];
       DWORD cch = 8;
       ASSERT_EQ(ClusterRegEnumKey(opened(w.key(), "Nodes").get(), 0, name, &cch, nullptr), kOk);
       EXPECT_EQ(cch, 1U);
     }},
    {"3.1.4.2.33", "a value is created, or else replaced",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(set(key.get(), "A", "first"), kSuccess);
       ASSERT_EQ(set(key.get(), "A", "2"), kSuccess);
       EXPECT_EQ(get(key.get(), "A"), "2");
     }},
    {"3.1.4.2.33", "a null name sets the default value, which an empty name reads",
     [](World& w) {
       const Key key = key_of_its_own(w);
       const BYTE data = '1';
       ASSERT_EQ(ClusterRegSetValue(key.get(), nullptr, REG_BINARY, &data, 1), kSuccess);
       EXPECT_EQ(get(key.get(), ""), "1");
     }},
    {"3.1.4.2.33", "a value may have no data",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(ClusterRegSetValue(key.get(), wide("A").c_str(), REG_NONE, nullptr, 0), kSuccess);
       EXPECT_EQ(get(key.get(), "A"), "");
     }},
    {"3.1.4.2.35", "a value of each type is returned with that type",
     [](World& w) {
       const Key key = key_of_its_own(w);
       for (const DWORD type : std::initializer_list<DWORD>{REG_NONE, REG_SZ, REG_EXPAND_SZ, REG_BINARY, REG_DWORD,
                                                            REG_MULTI_SZ, REG_QWORD}) {
         const std::string data(type == REG_QWORD ? 8 : 4, '\0');
         DWORD told = 99;
         ASSERT_EQ(set(key.get(), "A", data, type), kSuccess);
         EXPECT_EQ(get(key.get(), "A", &told), data);
         EXPECT_EQ(told, type);
       }
     }},
    {"3.1.4.2.35", "the size of a value is told, whether it fits or not, and a text counts its terminator",
     [](World& w) {
       BYTE data[64];
       for (DWORD cb : {DWORD{1}, DWORD{64}}) {
         ClusterRegQueryValue(w.key(), wide("ClusterName").c_str(), nullptr, data, &cb);
         EXPECT_EQ(cb, 6U);
       }
     }},
    {"page ClusterRegQueryValue", "without a buffer the size is told",
     [](World& w) {
       DWORD cb = 0;
       ClusterRegQueryValue(w.key(), wide("ClusterName").c_str(), nullptr, nullptr, &cb);
       EXPECT_EQ(cb, 6U);
     }},
    {"3.1.4.2.34", "a value is deleted, and a null name deletes the default value",
     [](World& w) {
       const Key key = key_of_its_own(w);
       for (const char* name : {"", "A", "B"}) ASSERT_EQ(set(key.get(), name, "1"), kSuccess);
       EXPECT_EQ(unset(key.get(), "A"), kSuccess);
       EXPECT_EQ(ClusterRegDeleteValue(key.get(), nullptr), kSuccess);
       EXPECT_EQ(values_of(key.get()), Names{"B"});
     }},
    {"3.1.4.2.36", "a key is deleted with its values",
     [](World& w) {
       ASSERT_EQ(set(key_of_its_own(w).get(), "A", "1"), kSuccess);
       ASSERT_EQ(delete_key(w.key(), "Own"), kOk);
       EXPECT_TRUE(values_of(key_of_its_own(w).get()).empty());
     }},
    {"3.1.4.2.36", "a key with subkeys stays",
     [](World& w) {
       created(w.key(), "Own\\Below");
       EXPECT_EQ(delete_key(w.key(), "Own"), LONG{ERROR_ACCESS_DENIED});
       EXPECT_EQ(open_error(w.key(), "Own\\Below"), kOk);
     }},
    {"3.1.4.2.37", "a value is enumerated with name, type and data, and their sizes",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(set(key.get(), "Name", "abc"), kSuccess);
       WCHAR name[8];
       BYTE data[8];
       DWORD cch = 8, type = 0, cb = 8;
       ASSERT_EQ(ClusterRegEnumValue(key.get(), 0, name, &cch, &type, data, &cb), kSuccess);
       EXPECT_EQ(std::tuple(narrow(name), cch, type, bytes_at(data, cb)),
                 std::tuple(std::string("Name"), DWORD{4}, DWORD{REG_BINARY}, std::string("abc")));
     }},
    {"3.1.4.2.37", "the size of data that does not fit is told",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(set(key.get(), "A", "abc"), kSuccess);
       WCHAR name[8];
       BYTE data = 0;
       DWORD cch = 8, cb = 1;
       ClusterRegEnumValue(key.get(), 0, name, &cch, nullptr, &data, &cb);
       EXPECT_EQ(cb, 3U);
     }},
    {"3.1.4.2.38", "a handle that is closed is none any more",
     [](World& w) {
       const HKEY key = key_of_its_own(w).release();
       ASSERT_EQ(ClusterRegCloseKey(key), kOk);
       EXPECT_EQ(set(key, "A", "1"), kInvalidHandle);
     }},
    {"3.1.4.2.39", "the direct subkeys are counted, and the longest name is told in characters",
     [](World& w) {
       created(w.key(), "Own\\One\\Far Below");
       created(w.key(), "Own\\Three");
       const KeyInfo info(key_of_its_own(w).get());
       EXPECT_EQ(std::pair(info.subkeys, info.longest_subkey), std::pair(DWORD{2}, DWORD{5}));
     }},
    {"3.1.4.2.39", "the values are counted, with the longest name in characters and the largest data in bytes",
     [](World& w) {
       const Key key = key_of_its_own(w);
       ASSERT_EQ(set(key.get(), "Long", "1"), kSuccess);
       ASSERT_EQ(set(key.get(), "A", "1234567"), kSuccess);
       const KeyInfo info(key.get());
       EXPECT_EQ((std::vector{info.values, info.longest_name, info.largest_value}), (std::vector<DWORD>{2, 4, 7}));
     }},
    {"3.1.4.2.39", "the size of the security descriptor is told",
     [](World& w) { EXPECT_EQ(KeyInfo(w.key()).descriptor_bytes, descriptor(w.key(), kAllParts).size()); }},
    {"3.1.4.2.39", "the time of a key moves when a value changes",
     [](World& w) {
       const Key key = key_of_its_own(w);
       const std::uint64_t before = ticks(KeyInfo(key.get()).written);
       DWORD count = 0;
       EXPECT_TRUE(wait_until([&] {
         set_value(key, "A", ++count);
         return ticks(KeyInfo(key.get()).written) > before;
       }));
     }},
    {"3.1.4.2.40", "the parts of a descriptor that are named are changed, and no others",
     [](World& w) {
       const Key key = key_of_its_own(w);
       const std::string dacl = descriptor(key.get(), kDacl), owner = give_away(key.get());
       EXPECT_EQ(descriptor(key.get(), kOwner), owner);
       EXPECT_EQ(descriptor(key.get(), kDacl), dacl);
     }},
    {"page ClusterRegGetKeySecurity", "only the parts that are asked for are returned",
     [](World& w) {
       const auto head = as<SECURITY_DESCRIPTOR_RELATIVE>(descriptor(w.key(), kDacl));
       EXPECT_EQ(head.Owner, 0U);
       EXPECT_NE(head.Dacl, 0U);
     }},
    {"page ClusterRegSetKeySecurity", "a new descriptor raises the event for attributes",
     [](World& w) {
       const Port port(CreateClusterNotifyPort(kNoPort, w.cluster(), CLUSTER_CHANGE_REGISTRY_ATTRIBUTES, 1));
       give_away(w.key());
       EXPECT_EQ(next(port, kSoon_ms).type, DWORD{CLUSTER_CHANGE_REGISTRY_ATTRIBUTES});
     }},
};
INSTANTIATE_TEST_SUITE_P(registry_keys, Statements, testing::ValuesIn(kKeys));

}  // namespace
}  // namespace clus::test
