// Keys of the cluster registry: how they are reached, made, listed, described and deleted.
#include <functional>

#include "../guard_page.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {


// ---- keys of objects ----------------------------------------------------------------------------------------------

class ObjectKey : public RegistryTest {
 protected:
  // What a call that returns a key leaves behind: a key, or the last error.
  template <class Call>
  Key key(Call call) {
    SetLastError(kUntouched);
    Key key(call());
    EXPECT_NE(key, nullptr) << GetLastError();
    EXPECT_EQ(GetLastError(), kUntouched);
    return key;
  }
  template <class Call>
  DWORD error(Call call) {
    SetLastError(kUntouched);
    const Key key(call());
    EXPECT_EQ(key, nullptr);
    return GetLastError();
  }
  static Text name(std::string_view text) { return wide(text); }
};

TEST_F(ObjectKey, of_the_cluster_is_the_root) {
  const Names holders = subkeys_of(root());
  for (const char* holder : {"Groups", "Networks", "NetworkInterfaces", "Nodes", "Resources", "ResourceTypes", "Quorum"})
    EXPECT_NE(std::find(holders.begin(), holders.end(), holder), holders.end()) << holder;
  EXPECT_EQ(get_text(root(), "ClusterName"), "C1");
}

TEST_F(ObjectKey, of_each_object_holds_its_values) {
  const Node node = open_node(cluster_, "N2");
  const Group group(OpenClusterGroup(cluster_.get(), name("Cluster Group").c_str()));
  const Resource resource(OpenClusterResource(cluster_.get(), name("Cluster Name").c_str()));
  const Network network(OpenClusterNetwork(cluster_.get(), name("Cluster Network 1").c_str()));
  const NetInterface net_interface(OpenClusterNetInterface(cluster_.get(), name("N2 - Ethernet").c_str()));
  EXPECT_EQ(get_text(key([&] { return GetClusterNodeKey(node.get(), KEY_READ); }).get(), "NodeName"), "N2");
  EXPECT_EQ(get_text(key([&] { return GetClusterGroupKey(group.get(), KEY_READ); }).get(), "Name"), "Cluster Group");
  EXPECT_EQ(get_text(key([&] { return GetClusterNetworkKey(network.get(), KEY_READ); }).get(), "Address"), "10.0.0.0");
  EXPECT_EQ(get_text(key([&] { return GetClusterNetInterfaceKey(net_interface.get(), KEY_READ); }).get(), "Node"), "2");
  EXPECT_EQ(get_text(key([&] { return GetClusterResourceTypeKey(cluster_.get(), name("network NAME").c_str(), KEY_READ); }).get(), "Name"),
            "Network Name");
  const Key of_resource = key([&] { return GetClusterResourceKey(resource.get(), KEY_READ); });
  EXPECT_EQ(get_text(of_resource.get(), "Type"), "Network Name");
  EXPECT_EQ(get_text(opened(of_resource.get(), "Parameters", KEY_READ).get(), "Name"), "C1");
}

TEST_F(ObjectKey, of_a_handle_that_is_none_is_refused) {
  const auto cluster = reinterpret_cast<std::uintptr_t>(cluster_.get());
  const auto key = reinterpret_cast<std::uintptr_t>(root());
  for (const std::uintptr_t value : {std::uintptr_t{0}, std::uintptr_t{0x1235}, ~std::uintptr_t{0}, key, cluster}) {
    const auto refused = [&](auto get, auto handle) {
      EXPECT_EQ(error([&] { return get(handle, KEY_READ); }), DWORD{ERROR_INVALID_HANDLE}) << value;
    };
    refused(GetClusterNodeKey, reinterpret_cast<HNODE>(value));
    refused(GetClusterGroupKey, reinterpret_cast<HGROUP>(value));
    refused(GetClusterResourceKey, reinterpret_cast<HRESOURCE>(value));
    refused(GetClusterNetworkKey, reinterpret_cast<HNETWORK>(value));
    refused(GetClusterNetInterfaceKey, reinterpret_cast<HNETINTERFACE>(value));
    if (value == cluster) continue;
    refused(GetClusterKey, reinterpret_cast<HCLUSTER>(value));
    EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(reinterpret_cast<HCLUSTER>(value), name("IP Address").c_str(), KEY_READ); }),
              DWORD{ERROR_INVALID_HANDLE});
  }
}

TEST_F(ObjectKey, of_a_type_that_is_not_there_is_not_found) {
  for (const char* type : {"", "No Such Type", "IP Address\\Parameters", "\\", "IP Address\\"})
    EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(cluster_.get(), name(type).c_str(), KEY_READ); }),
              DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND})
        << type;
  EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(cluster_.get(), nullptr, KEY_READ); }), DWORD{ERROR_INVALID_PARAMETER});
  const WCHAR unpaired[] = {'I', 0xD800, 0};
  EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(cluster_.get(), unpaired, KEY_READ); }), DWORD{ERROR_INVALID_NAME});
  GuardedBytes unterminated(1025 * sizeof(WCHAR), 'a');
  EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(cluster_.get(), unterminated.as<WCHAR>(), KEY_READ); }), DWORD{ERROR_INVALID_NAME});
}

TEST_F(ObjectKey, of_an_object_that_is_no_more_is_not_found) {
  const Node node = open_node(cluster_, "N2");
  const NetInterface net_interface(OpenClusterNetInterface(cluster_.get(), name("N2 - Ethernet").c_str()));
  const Key before = key([&] { return GetClusterNodeKey(node.get(), KEY_READ); });
  ASSERT_NE(test::add(cluster_, "N3"), nullptr);
  ASSERT_EQ(EvictClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(error([&] { return GetClusterNodeKey(node.get(), KEY_READ); }), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(error([&] { return GetClusterNetInterfaceKey(net_interface.get(), KEY_READ); }), DWORD{ERROR_CLUSTER_NETINTERFACE_NOT_FOUND});
  EXPECT_EQ(get(before.get(), "NodeName"), "error 1018");
}

TEST_F(ObjectKey, of_a_cluster_that_was_destroyed_is_out_of_reach) {
  const Node node = open_node(cluster_, "N1");
  const Group group(OpenClusterGroup(cluster_.get(), name("Cluster Group").c_str()));
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(error([&] { return GetClusterKey(cluster_.get(), KEY_READ); }), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(error([&] { return GetClusterNodeKey(node.get(), KEY_READ); }), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(error([&] { return GetClusterGroupKey(group.get(), KEY_READ); }), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(error([&] { return GetClusterResourceTypeKey(cluster_.get(), name("IP Address").c_str(), KEY_READ); }),
            DWORD{RPC_S_SERVER_UNAVAILABLE});
}

// ---- rights -------------------------------------------------------------------------------------------------------

class KeyRights : public RegistryTest {
 protected:
  KeyRights() {
    const Key key = created(root(), "A\\B");
    set(opened(root(), "A").get(), "v", "1");
  }
};

constexpr REGSAM kReadControl = 0x20000, kDelete = 0x10000, kWriteDac = 0x40000, kWriteOwner = 0x80000;
constexpr REGSAM kGenericWrite = 0x40000000, kGenericExecute = 0x20000000;

TEST_F(KeyRights, are_those_that_were_asked_for) {
  struct Row { REGSAM rights; bool reads, lists, sets, creates; } const kRows[] = {
      {0, false, false, false, false},
      {KEY_QUERY_VALUE, true, false, false, false},
      {KEY_ENUMERATE_SUB_KEYS, false, true, false, false},
      {KEY_SET_VALUE, false, false, true, false},
      {KEY_CREATE_SUB_KEY, false, false, false, true},
      {KEY_READ, true, true, false, false},
      {KEY_WRITE, false, false, true, true},
      {KEY_ALL_ACCESS, true, true, true, true},
      {static_cast<REGSAM>(GENERIC_READ), true, true, false, false},
      {kGenericExecute, true, true, false, false},
      {kGenericWrite, false, false, true, true},
      {GENERIC_ALL, true, true, true, true},
      {MAXIMUM_ALLOWED, true, true, true, true},
      {0x01000000 | 0x0100, false, false, false, false},           // ACCESS_SYSTEM_SECURITY, KEY_WOW64_64KEY
  };
  for (const Row& row : kRows) {
    const Key key = opened(root(), "A", row.rights);
    const auto expected = [](bool allowed) { return allowed ? kOk : LONG{ERROR_ACCESS_DENIED}; };
    DWORD size = 0, count = 16;
    WCHAR name[16];
    HKEY made = nullptr;
    HREGBATCH batch = nullptr;
    HREGREADBATCH reads = nullptr;
    EXPECT_EQ(ClusterRegQueryValue(key.get(), wide("v").c_str(), nullptr, nullptr, &size), expected(row.reads)) << row.rights;
    EXPECT_EQ(static_cast<LONG>(ClusterRegEnumValue(key.get(), 0, name, &count, nullptr, nullptr, nullptr)), expected(row.reads));
    EXPECT_EQ(ClusterRegQueryInfoKey(key.get(), &size, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), expected(row.reads));
    EXPECT_EQ(ClusterRegCreateReadBatch(key.get(), &reads), expected(row.reads)) << row.rights;
    count = 16;
    EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, name, &count, nullptr), expected(row.lists)) << row.rights;
    EXPECT_EQ(static_cast<LONG>(set(key.get(), "v", "1")), expected(row.sets)) << row.rights;
    EXPECT_EQ(static_cast<LONG>(unset(key.get(), "v")), expected(row.sets)) << row.rights;
    EXPECT_EQ(ClusterRegCreateBatch(key.get(), &batch), expected(row.sets && row.creates)) << row.rights;
    EXPECT_EQ(ClusterRegCreateKey(key.get(), wide("new").c_str(), 0, KEY_READ, nullptr, &made, nullptr), expected(row.creates));
    EXPECT_EQ(open_error(key.get(), "B"), kOk) << "opening needs no right";
    EXPECT_EQ(create_error(key.get(), "B"), kOk) << "nor does it when there is nothing to create";
    if (made) {
      EXPECT_EQ(delete_key(key.get(), "new"), kOk) << "nor does deleting";
    }
    ClusterRegCloseKey(made);
    ClusterRegCloseBatch(batch, FALSE, nullptr);
    HREGREADBATCHREPLY reply = nullptr;
    if (reads && ClusterRegCloseReadBatch(reads, &reply) == kOk) ClusterRegCloseReadBatchReply(reply);
    set(opened(root(), "A").get(), "v", "1");
  }
}

TEST_F(KeyRights, end_where_those_of_the_cluster_handle_end) {
  const Cluster reading(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr));
  for (const REGSAM rights : {REGSAM{KEY_ALL_ACCESS}, REGSAM{KEY_WRITE}, REGSAM{KEY_SET_VALUE}, REGSAM{KEY_CREATE_SUB_KEY}, kDelete,
                              kWriteDac, kWriteOwner, kGenericWrite, REGSAM{GENERIC_ALL}, REGSAM{KEY_READ} | KEY_SET_VALUE}) {
    SetLastError(0);
    EXPECT_EQ(GetClusterKey(reading.get(), rights), nullptr) << rights;
    EXPECT_EQ(GetLastError(), DWORD{ERROR_ACCESS_DENIED}) << rights;
  }
  for (const REGSAM rights : {REGSAM{KEY_READ}, REGSAM{MAXIMUM_ALLOWED}, static_cast<REGSAM>(GENERIC_READ), kReadControl}) {
    const Key key(GetClusterKey(reading.get(), rights));
    ASSERT_NE(key, nullptr) << rights;
    EXPECT_EQ(open_error(key.get(), "A", KEY_ALL_ACCESS), LONG{ERROR_ACCESS_DENIED});
    EXPECT_EQ(set(key.get(), "v", "1"), DWORD{ERROR_ACCESS_DENIED});
    EXPECT_EQ(unset(key.get(), "v"), DWORD{ERROR_ACCESS_DENIED});
    EXPECT_EQ(create_error(key.get(), "new", KEY_READ), LONG{ERROR_ACCESS_DENIED});
    EXPECT_EQ(delete_key(key.get(), "A\\B"), LONG{ERROR_ACCESS_DENIED});
    EXPECT_EQ(get(opened(key.get(), "A", KEY_READ).get(), "v"), "1");
  }
  EXPECT_EQ(subkeys_of(opened(root(), "A").get()), (Names{"B"}));
}

// ---- open, create, close ------------------------------------------------------------------------------------------

using OpenKey = RegistryTest;

TEST_F(OpenKey, finds_a_key_at_any_depth_in_any_case) {
  created(root(), "A\\B\\C");
  set(opened(root(), "a\\b\\c").get(), "v", "1");
  EXPECT_EQ(get(opened(opened(root(), "A").get(), "B\\C").get(), "v"), "1");
  EXPECT_EQ(get(opened(root(), "A\\B\\C\\").get(), "v"), "1");
  EXPECT_EQ(get(opened(opened(root(), "A\\B\\C").get(), "").get(), "v"), "1") << "empty: the key itself";
}

TEST_F(OpenKey, refuses_what_is_no_name) {
  const auto long_name = std::string(255, 'n');
  EXPECT_EQ(open_error(root(), "Nowhere"), kNoValue);
  EXPECT_EQ(open_error(root(), long_name), kNoValue);
  EXPECT_EQ(open_error(root(), long_name + "n"), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(open_error(root(), "\\Groups"), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(open_error(root(), "Groups\\\\x"), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(open_error(root(), "Groups\n"), LONG{ERROR_INVALID_NAME});
  HKEY key = nullptr;
  const WCHAR unpaired[] = {'A', 0xDC00, 0};
  EXPECT_EQ(ClusterRegOpenKey(root(), unpaired, KEY_READ, &key), LONG{ERROR_INVALID_NAME});
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  EXPECT_EQ(ClusterRegOpenKey(root(), unterminated.as<WCHAR>(), KEY_READ, &key), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegOpenKey(root(), nullptr, KEY_READ, &key), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegOpenKey(root(), wide("Groups").c_str(), KEY_READ, nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(key, nullptr);
}

// A name that ends where its memory ends.
TEST_F(OpenKey, reads_no_further_than_the_terminator) {
  GuardedBytes memory(7 * sizeof(WCHAR));
  const Text name = wide("Groups");
  std::copy_n(name.c_str(), 7, memory.as<WCHAR>());
  HKEY key = nullptr;
  EXPECT_EQ(ClusterRegOpenKey(root(), memory.as<WCHAR>(), KEY_READ, &key), kOk);
  EXPECT_EQ(ClusterRegCloseKey(key), kOk);
}

using CreateKey = RegistryTest;

TEST_F(CreateKey, tells_whether_it_is_new) {
  HKEY first = nullptr, second = nullptr;
  DWORD disposition = 0;
  EXPECT_EQ(ClusterRegCreateKey(root(), wide("A").c_str(), REG_OPTION_NON_VOLATILE, KEY_ALL_ACCESS, nullptr, &first, &disposition), kOk);
  EXPECT_EQ(disposition, DWORD{REG_CREATED_NEW_KEY});
  EXPECT_EQ(set(first, "v", "1"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegCreateKeyEx(root(), wide("a").c_str(), 0, KEY_READ, nullptr, &second, &disposition, wide("why").c_str()), kOk);
  EXPECT_EQ(disposition, DWORD{REG_OPENED_EXISTING_KEY});
  EXPECT_NE(first, second);
  EXPECT_EQ(get(second, "v"), "1") << "opened without a change";
  EXPECT_EQ(ClusterRegCloseKey(first), kOk);
  EXPECT_EQ(ClusterRegCloseKey(second), kOk);
  EXPECT_NE(log_text().find("why"), std::string::npos);
}

TEST_F(CreateKey, makes_the_keys_above_too_and_an_empty_name_gives_the_key_itself) {
  const Key deep = created(root(), "A\\B\\C");
  EXPECT_EQ(subkeys_of(opened(root(), "A").get()), (Names{"B"}));
  HKEY same = nullptr;
  DWORD disposition = 0;
  EXPECT_EQ(ClusterRegCreateKey(deep.get(), wide("").c_str(), 0, KEY_ALL_ACCESS, nullptr, &same, &disposition), kOk);
  EXPECT_EQ(disposition, DWORD{REG_OPENED_EXISTING_KEY});
  EXPECT_EQ(set(same, "v", "1"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(deep.get(), "v"), "1");
  EXPECT_EQ(ClusterRegCloseKey(same), kOk);
}

TEST_F(CreateKey, ignores_the_security_attributes) {
  SECURITY_ATTRIBUTES attributes = {};
  HKEY key = nullptr;
  EXPECT_EQ(ClusterRegCreateKey(root(), wide("A").c_str(), 0, KEY_READ, &attributes, &key, nullptr), kOk);
  EXPECT_EQ(ClusterRegCloseKey(key), kOk);
}

TEST_F(CreateKey, refuses_what_is_no_name_and_what_is_no_option) {
  const Names before = subkeys_of(root());
  EXPECT_EQ(create_error(root(), "\\A"), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(create_error(root(), "A\\\\B"), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(create_error(root(), "A\x1F"), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(create_error(root(), std::string(256, 'n')), LONG{ERROR_INVALID_PARAMETER});
  HKEY key = nullptr;
  const WCHAR unpaired[] = {0xD800, 'A', 0};
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  EXPECT_EQ(ClusterRegCreateKey(root(), unpaired, 0, KEY_READ, nullptr, &key, nullptr), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegCreateKey(root(), unterminated.as<WCHAR>(), 0, KEY_READ, nullptr, &key, nullptr), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegCreateKey(root(), nullptr, 0, KEY_READ, nullptr, &key, nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegCreateKey(root(), wide("A").c_str(), 0, KEY_READ, nullptr, nullptr, nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(key, nullptr);
  EXPECT_EQ(subkeys_of(root()), before);
}

TEST_F(CreateKey, makes_no_objects) {
  EXPECT_EQ(create_error(root(), "Groups\\mine"), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(create_error(root(), "Nodes\\9\\Parameters"), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(create_error(root(), "Nodes\\1\\Parameters"), kOk);
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_GROUP).size(), 2U);
}

using CloseKey = RegistryTest;

TEST_F(CloseKey, closes_once) {
  HKEY key = created(root(), "A").release();
  EXPECT_EQ(ClusterRegCloseKey(key), kOk);
  EXPECT_EQ(ClusterRegCloseKey(key), kInvalid);
  EXPECT_EQ(get(key, "v"), "error 6");
}

TEST_F(CloseKey, leaves_the_keys_below_open) {
  Key above = created(root(), "A");
  const Key below = created(above.get(), "B");
  above.reset();
  EXPECT_EQ(set(below.get(), "v", "1"), DWORD{ERROR_SUCCESS});
}

TEST_F(CloseKey, is_not_that_of_the_cluster) {
  const Key key = created(root(), "A");
  EXPECT_EQ(ClusterRegCloseKey(reinterpret_cast<HKEY>(cluster_.get())), kInvalid);
  EXPECT_TRUE(CloseCluster(cluster_.release()));
  EXPECT_EQ(set(key.get(), "v", "1"), DWORD{ERROR_SUCCESS}) << "a real cluster lets it pass";
}

TEST_F(ClusterTest, keys_die_with_their_cluster_handle_in_strict_mode) {
  const Com com;
  configure(R"({"strict": true})");
  Cluster cluster = create("C1", {"N1"});
  ASSERT_NE(cluster, nullptr) << GetLastError();
  Key key(GetClusterKey(cluster.get(), KEY_ALL_ACCESS));
  cluster.reset();
  EXPECT_EQ(get(key.get(), "ClusterName"), "error 6");
  EXPECT_EQ(ClusterRegCloseKey(key.release()), kOk);
}

// ---- delete -------------------------------------------------------------------------------------------------------

using DeleteKey = RegistryTest;

TEST_F(DeleteKey, deletes_one_without_subkeys_with_its_values) {
  const Key key = created(root(), "A\\B");
  set(key.get(), "v", "1");
  EXPECT_EQ(delete_key(root(), "A"), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(ClusterRegDeleteKeyEx(root(), wide("a\\b").c_str(), wide("no use").c_str()), kOk);
  EXPECT_EQ(delete_key(root(), "A\\B"), kNoValue);
  EXPECT_EQ(open_error(root(), "A\\B"), kNoValue);
  EXPECT_EQ(values_of(created(root(), "A\\B").get()), Names{});
  EXPECT_NE(log_text().find("no use"), std::string::npos);
}

TEST_F(DeleteKey, with_an_empty_name_deletes_the_key_itself) {
  const Key key = created(root(), "A");
  EXPECT_EQ(delete_key(key.get(), ""), kOk);
  EXPECT_EQ(open_error(root(), "A"), kNoValue);
}

TEST_F(DeleteKey, leaves_the_keys_of_the_cluster_and_its_objects_alone) {
  for (const char* path : {"", "Groups", "Quorum", "Nodes\\1", "ResourceTypes\\IP Address"})
    EXPECT_EQ(delete_key(root(), path), LONG{ERROR_ACCESS_DENIED}) << path;
}

TEST_F(DeleteKey, refuses_what_is_no_name) {
  EXPECT_EQ(delete_key(root(), "\\A"), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(delete_key(root(), "A\t"), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(delete_key(root(), std::string(256, 'n')), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegDeleteKey(root(), nullptr), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegDeleteKey(nullptr, wide("A").c_str()), kInvalid);
}

// Whether or not there is a new key of that name by then.
TEST_F(DeleteKey, leaves_handles_that_say_so) {
  const Key old = created(root(), "A");
  ASSERT_EQ(delete_key(root(), "A"), kOk);
  for (const bool again : {false, true}) {
    Key next = again ? created(root(), "A") : nullptr;
    const LONG gone = ERROR_KEY_DELETED;
    DWORD count = 16, size = 0;
    WCHAR name[16];
    HREGBATCH batch = nullptr;
    HREGREADBATCH reads = nullptr;
    HREGBATCHPORT port = nullptr;
    EXPECT_EQ(get(old.get(), "v"), "error 1018");
    EXPECT_EQ(static_cast<LONG>(set(old.get(), "v", "1")), gone);
    EXPECT_EQ(static_cast<LONG>(unset(old.get(), "v")), gone);
    EXPECT_EQ(static_cast<LONG>(ClusterRegEnumValue(old.get(), 0, name, &count, nullptr, nullptr, nullptr)), gone);
    EXPECT_EQ(ClusterRegEnumKey(old.get(), 0, name, &count, nullptr), gone);
    EXPECT_EQ(ClusterRegQueryInfoKey(old.get(), &size, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), gone);
    EXPECT_EQ(ClusterRegGetKeySecurity(old.get(), DACL_SECURITY_INFORMATION, nullptr, &size), gone);
    EXPECT_EQ(open_error(old.get(), ""), gone);
    EXPECT_EQ(open_error(old.get(), "B"), gone);
    EXPECT_EQ(create_error(old.get(), "B"), gone);
    EXPECT_EQ(delete_key(old.get(), ""), gone);
    EXPECT_EQ(ClusterRegCreateBatch(old.get(), &batch), gone);
    EXPECT_EQ(ClusterRegCreateReadBatch(old.get(), &reads), gone);
    EXPECT_EQ(ClusterRegCreateBatchNotifyPort(old.get(), &port), gone);
    EXPECT_TRUE(!batch && !reads && !port);
    if (next) {
      EXPECT_EQ(values_of(next.get()), Names{});
    }
  }
}

// ---- enumerate ----------------------------------------------------------------------------------------------------

using EnumKey = RegistryTest;

TEST_F(EnumKey, stores_names_by_the_buffer_rule) {
  const Key key = created(root(), "A");
  created(key.get(), "Name");
  DWORD count = kUntouched;
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, nullptr, &count, nullptr), LONG{ERROR_MORE_DATA});
  EXPECT_EQ(count, 4U) << "without the terminator";
  GuardedBytes small(4 * sizeof(WCHAR)), enough(5 * sizeof(WCHAR));
  FILETIME time = {1, 1};
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, small.as<WCHAR>(), &count, &time), LONG{ERROR_MORE_DATA});
  EXPECT_EQ(count, 4U);
  for (int i = 0; i < 8; ++i) EXPECT_EQ(small.get()[i], 0xCC);
  EXPECT_EQ(time.dwHighDateTime, 1U);
  count = 0;
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, small.as<WCHAR>(), &count, nullptr), LONG{ERROR_MORE_DATA});
  count = 5;
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, enough.as<WCHAR>(), &count, &time), kOk);
  EXPECT_EQ(count, 4U);
  EXPECT_EQ(narrow(enough.as<WCHAR>()), "Name");
  EXPECT_GT(time.dwHighDateTime, 0x01D00000U) << "after 2014";
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, enough.as<WCHAR>(), nullptr, nullptr), LONG{ERROR_INVALID_PARAMETER});
}

TEST_F(EnumKey, ends) {
  const Key key = created(root(), "A");
  DWORD count = 16;
  WCHAR name[16] = {'?', 0};
  for (const DWORD index : {0U, 1U, 0xFFFFFFFFU}) {
    EXPECT_EQ(ClusterRegEnumKey(key.get(), index, name, &count, nullptr), LONG{ERROR_NO_MORE_ITEMS});
    EXPECT_EQ(count, 16U);
    EXPECT_EQ(narrow(name), "?");
  }
}

TEST_F(EnumKey, meets_each_of_many_once) {
  const Key key = created(root(), "A");
  Batch batch = batch_on(key.get());
  Names all;
  for (int i = 0; i < 600; ++i) all.push_back("k" + std::to_string(1'000 + i));
  for (const auto& name : all) ASSERT_EQ(test::add(batch, CLUSREG_CREATE_KEY, name), kOk);
  ASSERT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(subkeys_of(key.get()), all);
  // The way in which a subtree is deleted by index: always the first.
  for (std::size_t left = all.size(); left > 0; --left) {
    DWORD count = 16;
    WCHAR name[16];
    ASSERT_EQ(ClusterRegEnumKey(key.get(), 0, name, &count, nullptr), kOk);
    ASSERT_EQ(ClusterRegDeleteKey(key.get(), name), kOk);
  }
  EXPECT_EQ(subkeys_of(key.get()), Names{});
}

TEST_F(EnumKey, without_a_key_lists_the_root_of_the_local_cluster) { EXPECT_EQ(subkeys_of(nullptr), subkeys_of(root())); }

TEST_F(ClusterTest, subkeys_without_a_key_need_a_local_cluster) {
  DWORD count = 16;
  WCHAR name[16];
  EXPECT_EQ(ClusterRegEnumKey(nullptr, 0, name, &count, nullptr), LONG{EPT_S_NOT_REGISTERED});
}

// ---- describe -----------------------------------------------------------------------------------------------------

using QueryInfoKey = RegistryTest;

TEST_F(QueryInfoKey, tells_what_is_in_the_key) {
  const Key key = created(root(), "A");
  created(key.get(), "Sub");
  created(key.get(), "Longer\\Not counted");
  set(key.get(), "value", "12345");
  set(key.get(), "", std::string(3'000, 'x'));
  DWORD subkeys = 0, longest_subkey = 0, values = 0, longest_value = 0, largest = 0, descriptor = 0;
  FILETIME time = {};
  EXPECT_EQ(ClusterRegQueryInfoKey(key.get(), &subkeys, &longest_subkey, &values, &longest_value, &largest, &descriptor, &time), kOk);
  EXPECT_EQ(subkeys, 2U);
  EXPECT_EQ(longest_subkey, 6U);
  EXPECT_EQ(values, 2U);
  EXPECT_EQ(longest_value, 5U);
  EXPECT_EQ(largest, 3'000U);
  DWORD size = 0;
  const SECURITY_INFORMATION parts = OWNER_SECURITY_INFORMATION | GROUP_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION;
  EXPECT_EQ(ClusterRegGetKeySecurity(key.get(), parts, nullptr, &size), LONG{ERROR_INSUFFICIENT_BUFFER});
  EXPECT_EQ(descriptor, size);
  EXPECT_GT(time.dwHighDateTime, 0x01D00000U);
}

TEST_F(QueryInfoKey, stores_only_what_is_asked_for) {
  const Key key = created(root(), "A");
  EXPECT_EQ(ClusterRegQueryInfoKey(key.get(), nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), kOk);
  DWORD one[6] = {};
  for (int i = 0; i < 6; ++i) {
    DWORD* asked[6] = {};
    one[i] = kUntouched;
    asked[i] = &one[i];
    EXPECT_EQ(ClusterRegQueryInfoKey(key.get(), asked[0], asked[1], asked[2], asked[3], asked[4], asked[5], nullptr), kOk);
    EXPECT_EQ(one[i] > 0, i == 5) << i << ": an empty key has nothing but a descriptor";
  }
  EXPECT_EQ(ClusterRegQueryInfoKey(nullptr, &one[0], nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), kInvalid);
}

// ---- sync, and the forms that no header declares --------------------------------------------------------------------

using SyncDatabase = RegistryTest;

TEST_F(SyncDatabase, has_nothing_left_to_do) {
  EXPECT_EQ(ClusterRegSyncDatabase(cluster_.get(), 0), kOk);
  EXPECT_EQ(ClusterRegSyncDatabase(cluster_.get(), CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES), kOk);
  EXPECT_EQ(ClusterRegSyncDatabase(cluster_.get(), 2), LONG{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ClusterRegSyncDatabase(nullptr, 0), kInvalid);
  EXPECT_EQ(ClusterRegSyncDatabase(reinterpret_cast<HCLUSTER>(root()), 0), kInvalid);
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegSyncDatabase(cluster_.get(), 0), LONG{RPC_S_SERVER_UNAVAILABLE});
}

#if !defined(__i386__) && !defined(_M_IX86)

extern "C" {
LONG WINAPI ClusterRegCreateKeyForceSync(HKEY, LPCWSTR, DWORD, REGSAM, LPSECURITY_ATTRIBUTES, PHKEY, LPDWORD);
LONG WINAPI ClusterRegDeleteKeyForceSync(HKEY, LPCWSTR);
DWORD WINAPI ClusterRegSetValueForceSync(HKEY, LPCWSTR, DWORD, const BYTE*, DWORD);
DWORD WINAPI ClusterRegDeleteValueForceSync(HKEY, LPCWSTR);
}

TEST_F(SyncDatabase, forms_that_force_it_do_what_the_plain_ones_do) {
  HKEY key = nullptr;
  DWORD disposition = 0;
  const Text a = wide("A"), v = wide("v");
  EXPECT_EQ(ClusterRegCreateKeyForceSync(root(), a.c_str(), 0, KEY_ALL_ACCESS, nullptr, &key, &disposition), kOk);
  EXPECT_EQ(disposition, DWORD{REG_CREATED_NEW_KEY});
  EXPECT_EQ(ClusterRegSetValueForceSync(key, v.c_str(), REG_BINARY, reinterpret_cast<const BYTE*>("1"), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get(key, "v"), "1");
  EXPECT_EQ(ClusterRegDeleteValueForceSync(key, v.c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegDeleteValueForceSync(key, v.c_str()), DWORD{ERROR_FILE_NOT_FOUND});
  EXPECT_EQ(ClusterRegDeleteKeyForceSync(root(), a.c_str()), kOk);
  EXPECT_EQ(ClusterRegDeleteKeyForceSync(root(), a.c_str()), kNoValue);
  EXPECT_EQ(ClusterRegSetValueForceSync(key, v.c_str(), REG_BINARY, nullptr, 0), DWORD{ERROR_KEY_DELETED});
  EXPECT_EQ(ClusterRegCloseKey(key), kOk);
}

#endif

// ---- what else changes the registry, and what changes with it ---------------------------------------------------------

using SeenInRegistry = RegistryTest;

TEST_F(SeenInRegistry, a_node_comes_and_goes) {
  const Key nodes = opened(root(), "Nodes"), interfaces = opened(root(), "NetworkInterfaces");
  EXPECT_EQ(subkeys_of(nodes.get()), (Names{"1", "2"}));
  ASSERT_NE(test::add(cluster_, "N3"), nullptr);
  EXPECT_EQ(subkeys_of(nodes.get()), (Names{"1", "2", "3"}));
  EXPECT_EQ(get_text(opened(nodes.get(), "3").get(), "NodeName"), "N3");
  EXPECT_EQ(subkeys_of(interfaces.get()).size(), 3U);
  ASSERT_EQ(EvictClusterNode(open_node(cluster_, "N3").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(subkeys_of(nodes.get()), (Names{"1", "2"}));
  EXPECT_EQ(subkeys_of(interfaces.get()).size(), 2U);
}

TEST_F(SeenInRegistry, a_new_name_is_a_property_of_the_name_resource) {
  const Resource resource(OpenClusterResource(cluster_.get(), wide("Cluster Name").c_str()));
  const Key key(GetClusterResourceKey(resource.get(), KEY_READ));
  const Key parameters = opened(key.get(), "Parameters", KEY_READ);
  EXPECT_EQ(get_text(parameters.get(), "Name"), "C1");
  ASSERT_EQ(SetClusterName(cluster_.get(), wide("C2").c_str()), DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
  EXPECT_EQ(get_text(parameters.get(), "Name"), "C2");
}

TEST_F(ClusterTest, a_new_name_without_a_name_resource_is_in_the_root_key_at_once) {
  const Cluster cluster = create("C1", {"N1"});
  const Key root(GetClusterKey(cluster.get(), KEY_READ));
  EXPECT_EQ(get_text(root.get(), "ClusterName"), "C1");
  ASSERT_EQ(SetClusterName(cluster.get(), wide("C2").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get_text(root.get(), "ClusterName"), "C2");
}

TEST_F(SeenInRegistry, a_name_that_is_set_here_is_that_of_the_object) {
  const Group group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str()));
  const Key key(GetClusterGroupKey(group.get(), KEY_ALL_ACCESS));
  ASSERT_EQ(set_text(key.get(), "Name", "Zulu"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_GROUP), (Names{"Cluster Group", "Zulu"}));
  EXPECT_NE(Group(OpenClusterGroup(cluster_.get(), wide("zulu").c_str())), nullptr);
  EXPECT_EQ(Group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str())), nullptr);
}

TEST_F(SeenInRegistry, a_new_name_of_an_object_is_in_its_key) {
  const Group group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str()));
  const Resource resource(OpenClusterResource(cluster_.get(), wide("Cluster IP Address").c_str()));
  const Network network(OpenClusterNetwork(cluster_.get(), wide("Cluster Network 1").c_str()));
  const Key of_group(GetClusterGroupKey(group.get(), KEY_READ)), of_resource(GetClusterResourceKey(resource.get(), KEY_READ)),
      of_network(GetClusterNetworkKey(network.get(), KEY_READ));
  EXPECT_EQ(get_text(of_group.get(), "Name"), "Available Storage");
  ASSERT_EQ(SetClusterGroupName(group.get(), wide("Disks").c_str()), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(SetClusterResourceName(resource.get(), wide("Address").c_str()), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(SetClusterNetworkName(network.get(), wide("Front").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(get_text(of_group.get(), "Name"), "Disks");
  EXPECT_EQ(get_text(of_resource.get(), "Name"), "Address");
  EXPECT_EQ(get_text(of_network.get(), "Name"), "Front");
}

TEST_F(SeenInRegistry, preferred_owners_that_are_set_here_are_those_of_the_group) {
  const Group group(OpenClusterGroup(cluster_.get(), wide("Cluster Group").c_str()));
  const Key key(GetClusterGroupKey(group.get(), KEY_ALL_ACCESS));
  EXPECT_EQ(set(key.get(), "Filling", std::string(3'000, 'x')), DWORD{ERROR_SUCCESS});
  const WCHAR owners[] = {'2', 0, 0};
  EXPECT_EQ(ClusterRegSetValue(key.get(), wide("PreferredOwners").c_str(), REG_MULTI_SZ, reinterpret_cast<const BYTE*>(owners), sizeof owners),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(listed(open_node(cluster_, "N2"), CLUSTER_NODE_ENUM_PREFERRED_GROUPS), (Names{"Cluster Group"}));
  EXPECT_TRUE(listed(open_node(cluster_, "N1"), CLUSTER_NODE_ENUM_PREFERRED_GROUPS).empty());
}

TEST_F(SeenInRegistry, what_another_handle_has_changed_is_seen_at_once) {
  const Cluster other = open("C1");
  const Key here = created(root(), "A"), other_root(GetClusterKey(other.get(), KEY_ALL_ACCESS));
  const Key there = opened(other_root.get(), "A");
  for (int i = 0; i < 20; ++i) {
    const std::string text = std::to_string(i);
    ASSERT_EQ(set(there.get(), "v", text), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(get(here.get(), "v"), text);
    ASSERT_EQ(unset(here.get(), "v"), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(get(there.get(), "v"), "error 2");
    EXPECT_EQ(subkeys_of(here.get()), Names{});
    ASSERT_EQ(create_error(there.get(), "sub"), kOk);
    EXPECT_EQ(subkeys_of(here.get()), (Names{"sub"}));
    ASSERT_EQ(delete_key(there.get(), "sub"), kOk);
  }
}

TEST_F(SeenInRegistry, what_is_written_outlives_all_handles) {
  set(created(root(), "A").get(), "v", "1");
  root_.reset();
  cluster_.reset();
  const Cluster again = open("C1");
  const Key key(GetClusterKey(again.get(), KEY_READ));
  EXPECT_EQ(get(opened(key.get(), "A", KEY_READ).get(), "v"), "1");
}

TEST_F(SeenInRegistry, the_end_of_the_cluster_is_the_end_of_its_keys) {
  const Key key = created(root(), "A");
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
  const LONG gone = RPC_S_SERVER_UNAVAILABLE;
  DWORD count = 16, size = 0;
  WCHAR name[16];
  HREGBATCH batch = nullptr;
  HREGREADBATCH reads = nullptr;
  HREGBATCHPORT port = nullptr;
  EXPECT_EQ(get(key.get(), "v"), "error 1722");
  EXPECT_EQ(static_cast<LONG>(set(key.get(), "v", "1")), gone);
  EXPECT_EQ(static_cast<LONG>(unset(key.get(), "v")), gone);
  EXPECT_EQ(open_error(key.get(), ""), gone);
  EXPECT_EQ(create_error(key.get(), "B"), gone);
  EXPECT_EQ(delete_key(key.get(), "B"), gone);
  EXPECT_EQ(ClusterRegEnumKey(key.get(), 0, name, &count, nullptr), gone);
  EXPECT_EQ(static_cast<LONG>(ClusterRegEnumValue(key.get(), 0, name, &count, nullptr, nullptr, nullptr)), gone);
  EXPECT_EQ(ClusterRegQueryInfoKey(key.get(), &size, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), gone);
  EXPECT_EQ(ClusterRegGetKeySecurity(key.get(), DACL_SECURITY_INFORMATION, nullptr, &size), gone);
  EXPECT_EQ(ClusterRegCreateBatch(key.get(), &batch), gone);
  EXPECT_EQ(ClusterRegCreateReadBatch(key.get(), &reads), gone);
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(key.get(), &port), gone);
  EXPECT_EQ(ClusterRegCloseKey(key.get() ? root_.release() : nullptr), kOk) << "but they are still to be closed";
}

}  // namespace
}  // namespace clus::test
