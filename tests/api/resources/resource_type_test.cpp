// Resource types that come and go.
#include "../notify_fixture.hpp"

namespace clus::test {
namespace {

class TypeChange : public ClusterTest {
 protected:
  void SetUp() override {
    Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
  }
  static DWORD add(HCLUSTER cluster, const char* name, DWORD looks_alive = 1'000, DWORD is_alive = 2'000) {
    return CreateClusterResourceType(cluster, wide(name).c_str(), wide("Mine").c_str(), wide("mine.dll").c_str(),
                                     looks_alive, is_alive);
  }
  DWORD drop(const char* name) { return DeleteClusterResourceType(cluster_.get(), wide(name).c_str()); }
  bool is_listed(const char* name) {
    const auto types = listed(cluster_, CLUSTER_ENUM_RESTYPE);
    return std::find(types.begin(), types.end(), name) != types.end();
  }
  Cluster cluster_;
};

TEST_F(TypeChange, made_one_is_listed_has_a_key_and_is_deleted) {
  SetLastError(kUntouched);
  ASSERT_EQ(add(cluster_.get(), "My Type"), DWORD{ERROR_SUCCESS});
  EXPECT_TRUE(is_listed("My Type"));
  const Key key(GetClusterResourceTypeKey(cluster_.get(), wide("my type").c_str(), KEY_READ));
  ASSERT_NE(key, nullptr) << GetLastError();
  DWORD value = 0, type = 0, size = sizeof value;
  EXPECT_EQ(
      ClusterRegQueryValue(key.get(), CLUSREG_NAME_RESTYPE_IS_ALIVE, &type, reinterpret_cast<BYTE*>(&value), &size),
      ERROR_SUCCESS);
  EXPECT_EQ(value, 2'000u);
  EXPECT_EQ(drop("MY TYPE"), DWORD{ERROR_SUCCESS});
  EXPECT_FALSE(is_listed("My Type"));
  EXPECT_EQ(drop("My Type"), DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND});
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(TypeChange, reasons_go_to_the_log) {
  ASSERT_EQ(CreateClusterResourceTypeEx(cluster_.get(), wide("My Type").c_str(), wide("").c_str(),
                                        wide("m.dll").c_str(), 1, 1, wide("for a test").c_str()),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(DeleteClusterResourceTypeEx(cluster_.get(), wide("My Type").c_str(), wide("all done").c_str()),
            DWORD{ERROR_SUCCESS});
  EXPECT_NE(log_text().find("CreateClusterResourceTypeEx: reason: for a test"), std::string::npos);
  EXPECT_NE(log_text().find("DeleteClusterResourceTypeEx: reason: all done"), std::string::npos);
}

TEST_F(TypeChange, with_resources_stays) { EXPECT_EQ(drop("IP Address"), DWORD{ERROR_DIR_NOT_EMPTY}); }

TEST_F(TypeChange, bad_input_is_refused) {
  const Text name = wide("My Type"), file = wide("m.dll");
  EXPECT_EQ(add(cluster_.get(), "network name"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  for (const char* bad : {"", "a\\b", "a\nb"}) EXPECT_EQ(add(cluster_.get(), bad), DWORD{ERROR_INVALID_NAME}) << bad;
  EXPECT_EQ(add(cluster_.get(), "My Type", 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(add(cluster_.get(), "My Type", 1, 0), DWORD{ERROR_INVALID_PARAMETER});
  const auto with = [&](const WCHAR* a, const WCHAR* b, const WCHAR* c) {
    return CreateClusterResourceType(cluster_.get(), a, b, c, 1, 1);
  };
  EXPECT_EQ(with(nullptr, name.c_str(), file.c_str()), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(with(name.c_str(), nullptr, file.c_str()), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(with(name.c_str(), name.c_str(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(with(name.c_str(), name.c_str(), wide("").c_str()), DWORD{ERROR_INVALID_PARAMETER});
  const WCHAR unpaired[] = {0xD800, 0};
  EXPECT_EQ(with(unpaired, name.c_str(), file.c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(DeleteClusterResourceType(cluster_.get(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(add(nullptr, "My Type"), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(DeleteClusterResourceType(nullptr, name.c_str()), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_FALSE(is_listed("My Type"));
}

TEST_F(TypeChange, handle_for_reading_changes_nothing) {
  DWORD granted = 0;
  const Cluster reader(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, &granted));
  ASSERT_NE(reader, nullptr);
  EXPECT_EQ(add(reader.get(), "My Type"), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_EQ(DeleteClusterResourceType(reader.get(), wide("Generic Script").c_str()), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_TRUE(is_listed("Generic Script"));
}

TEST_F(TypeChange, coming_and_going_is_told) {
  const Port port = port_on(cluster_, CLUSTER_CHANGE_RESOURCE_TYPE_ADDED | CLUSTER_CHANGE_RESOURCE_TYPE_DELETED, 7);
  ASSERT_NE(port, nullptr);
  ASSERT_EQ(add(cluster_.get(), "My Type"), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(drop("My Type"), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_RESOURCE_TYPE_ADDED, "My Type"}));
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_RESOURCE_TYPE_DELETED, "My Type"}));
  EXPECT_EQ(next(port), kNothing);
}

}  // namespace
}  // namespace clus::test
