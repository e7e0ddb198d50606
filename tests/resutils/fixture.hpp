#pragma once
// A local cluster with a resource and its key, and short ways to make lists and to take what resutils allocates.
#include "../api/cluster_fixture.hpp"
#include "property_list/property_list.hpp"
#include "resapi.h"

#define W(text) const_cast<LPWSTR>(CLUSAPI_TEXT(text))
#define EXPECT_CODE(call, code) EXPECT_EQ(static_cast<DWORD>(call), static_cast<DWORD>(code))
#define ASSERT_OK(call) ASSERT_EQ(static_cast<DWORD>(call), kSuccess)
#define EXPECT_FAILS(call, code)       \
  do {                                 \
    SetLastError(kUntouched);          \
    EXPECT_FALSE(call);                \
    EXPECT_CODE(GetLastError(), code); \
  } while (false)

namespace clus::test {

using property_list::ListedProperty;
using property_list::number_bytes;
using property_list::text_bytes;
using Names = std::vector<std::string>;
using Properties = std::vector<ListedProperty>;

inline ListedProperty property(const char* name, DWORD format, std::string data) {
  return {name, {{property_list::syntax::kListValue | format, std::move(data)}}};
}
inline ListedProperty number(const char* name, DWORD value) {
  return property(name, CLUSPROP_FORMAT_DWORD, number_bytes(value));
}
inline ListedProperty text(const char* name, const char* value) {
  return property(name, CLUSPROP_FORMAT_SZ, text_bytes(value));
}

struct List {
  explicit List(const Properties& properties) : bytes(property_list::write_property_list(properties)) {}
  BYTE* data() { return reinterpret_cast<BYTE*>(bytes.data()); }
  DWORD size() const { return static_cast<DWORD>(bytes.size()); }
  std::string bytes;
};

// These free what they are given.
inline std::string taken(LPWSTR text) {
  const std::unique_ptr<void, decltype(&LocalFree)> owned(text, LocalFree);
  return narrow(text);
}
inline std::string taken(void* data, DWORD cb) {
  const std::unique_ptr<void, decltype(&LocalFree)> owned(data, LocalFree);
  return data ? std::string(static_cast<const char*>(data), cb) : "(null)";
}

inline std::string resource_name(HRESOURCE resource) {
  WCHAR name[256];
  DWORD cch = 256;
  return ResUtilGetResourceName(resource, name, &cch) == kSuccess ? narrow(name) : "(none)";
}
inline std::string taken(HRESOURCE resource) { return resource_name(Resource(resource).get()); }

// Strict mode shows handles that outlive the handle of their cluster.
class ResutilsTest : public ClusterTest {
 protected:
  void SetUp() override {
    configure(R"({"strict": true, "timeouts": {"online_ms": 0, "offline_ms": 0},
                  "disks": [{"signature": 4096}, {"guid": "0f8fad5b-d9cb-469f-a165-70867728950e"}]})");
    Request request("C1", {"N1", "N2"}, {{"192.0.2.1", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
    ASSERT_OK(CreateClusterResourceType(cluster(), W("Own"), W("Shown"), W("own.dll"), 5000, 60000));
    group_.reset(CreateClusterGroup(cluster(), W("G")));
    app_ = new_resource("App", "Own");
    const Key of_app(GetClusterResourceKey(app(), KEY_ALL_ACCESS));
    HKEY parameters = nullptr;
    ASSERT_OK(ClusterRegCreateKey(of_app.get(), W("Parameters"), 0, KEY_ALL_ACCESS, nullptr, &parameters, nullptr));
    key_.reset(parameters);
  }

  HCLUSTER cluster() const { return cluster_.get(); }
  HRESOURCE app() const { return app_.get(); }
  HKEY key() const { return key_.get(); }

  Resource new_resource(const char* name, const char* type) const {
    return Resource(CreateClusterResource(group_.get(), wide(name).c_str(), wide(type).c_str(), 0));
  }
  Resource open_resource(const char* name) const {
    return Resource(OpenClusterResource(cluster(), wide(name).c_str()));
  }
  Key open_key(const char* path, REGSAM rights) const {
    HKEY found = nullptr;
    ClusterRegOpenKey(key(), wide(path).c_str(), rights, &found);
    return Key(found);
  }

  // Returns "type:data" of a value, or "(none)".
  std::string stored(const char* name, const char* subkey = "") const {
    char data[256];
    DWORD type = 0, cb = sizeof data;
    if (ClusterRegQueryValue(open_key(subkey, KEY_READ).get(), wide(name).c_str(), &type, reinterpret_cast<BYTE*>(data),
                             &cb) != 0)
      return "(none)";
    return std::to_string(type) + ':' + std::string(data, cb);
  }

  // Makes App depend on a network name "Web", and that on an address.
  void depend_on_name() {
    name_ = new_resource("Name", "Network Name");
    address_ = new_resource("Address", "IP Address");
    List name({text("Name", "Web")}), address({text("Address", "192.0.2.7"), text("SubnetMask", "255.255.255.0")});
    for (const auto& [resource, list] : {std::pair(name_.get(), &name), std::pair(address_.get(), &address)})
      ASSERT_OK(ClusterResourceControl(resource, nullptr, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list->data(),
                                       list->size(), nullptr, 0, nullptr));
    ASSERT_OK(AddClusterResourceDependency(name_.get(), address_.get()));
    ASSERT_OK(AddClusterResourceDependency(app(), name_.get()));
  }

  Com com_;
  Cluster cluster_;
  Group group_;
  Resource app_, name_, address_;
  Key key_;
};

}  // namespace clus::test
