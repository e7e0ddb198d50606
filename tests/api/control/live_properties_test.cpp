// Walks tests/data/properties.tsv: the properties that real clusters of Windows Server 2022 tell, with their formats and defaults.
// Of "cluster" and "resource" the order is that of their lists, too.
#include <algorithm>
#include <cstdlib>
#include <ostream>

#include "control_fixture.hpp"

namespace clus::test {
namespace {

// `object` is a kind of object, or a resource type of which it is a private property. Where no access is known, any will do; the same
// for the default.
struct PropertyRow {
  const char *object, *access, *name;
  DWORD format;
  const char* value;
};
void PrintTo(const PropertyRow& row, std::ostream* out) { *out << row.object << ": " << row.name; }

constexpr PropertyRow kPropertyRows[] = {
#include "properties.inc"
};

using Lists = std::vector<std::vector<model::ListedProperty>>;  // of those that may be set, then the others

class LiveProperties : public ControlTest {
 protected:
  void SetUp() override {
    configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0}})");
    Request request("C1", {"N1", "N2", "N3"}, {{"10.0.0.10", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
  }

  template <class Ask>
  static Lists read(Ask&& ask) {
    Lists lists;
    for (const bool fixed : {false, true}) {
      const Answer answer = ask(fixed);
      EXPECT_EQ(answer.error, kSuccess);
      EXPECT_EQ(answer.bytes.substr(answer.bytes.size() - 4), std::string(4, '\0')) << "one more end mark";
      auto list = model::read_property_list(answer.bytes);
      EXPECT_TRUE(list);
      lists.push_back(list ? *std::move(list) : std::vector<model::ListedProperty>());
    }
    return lists;
  }

  template <class Control>
  Lists read_control(Control&& control, DWORD plain, DWORD fixed) {
    return read([&](bool is_fixed) {
      std::string output(65'536, '\0');
      DWORD size = 0;
      const DWORD error = control(is_fixed ? fixed : plain, output.data(), static_cast<DWORD>(output.size()), &size);
      output.resize(size);
      return Answer{error, output};
    });
  }

  Lists lists_of(std::string_view object) {
    if (object == "cluster")
      return read([&](bool fixed) {
        return of_cluster(fixed ? CLUSCTL_CLUSTER_GET_RO_COMMON_PROPERTIES : CLUSCTL_CLUSTER_GET_COMMON_PROPERTIES);
      });
    if (object == "node")
      return read([&](bool fixed) {
        return of(node("N1"), fixed ? CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES : CLUSCTL_NODE_GET_COMMON_PROPERTIES);
      });
    if (object == "group")
      return read([&, group = new_group("Web")](bool fixed) {
        return of(group, fixed ? CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES : CLUSCTL_GROUP_GET_COMMON_PROPERTIES);
      });
    if (object == "resource")
      return read([&, app = new_resource(new_group("Web"), "App")](bool fixed) {
        return of(app, fixed ? CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES : CLUSCTL_RESOURCE_GET_COMMON_PROPERTIES);
      });
    if (object == "type")
      return read([&](bool fixed) {
        return of_type("Generic Service", fixed ? CLUSCTL_RESOURCE_TYPE_GET_RO_COMMON_PROPERTIES
                                                : CLUSCTL_RESOURCE_TYPE_GET_COMMON_PROPERTIES);
      });
    if (object == "network") {
      const Network network(OpenClusterNetwork(cluster_.get(), wide("Cluster Network 1").c_str()));
      return read_control(
          [&](DWORD code, void* out, DWORD size, LPDWORD told) {
            return ClusterNetworkControl(network.get(), nullptr, code, nullptr, 0, out, size, told);
          },
          CLUSCTL_NETWORK_GET_COMMON_PROPERTIES, CLUSCTL_NETWORK_GET_RO_COMMON_PROPERTIES);
    }
    if (object == "interface") {
      const NetInterface adapter(
          OpenClusterNetInterface(cluster_.get(), wide(listed(cluster_, CLUSTER_ENUM_NETINTERFACE).front()).c_str()));
      return read_control(
          [&](DWORD code, void* out, DWORD size, LPDWORD told) {
            return ClusterNetInterfaceControl(adapter.get(), nullptr, code, nullptr, 0, out, size, told);
          },
          CLUSCTL_NETINTERFACE_GET_COMMON_PROPERTIES, CLUSCTL_NETINTERFACE_GET_RO_COMMON_PROPERTIES);
    }
    return read([&, one = new_resource(new_group("Web"), "One", object)](bool fixed) {
      return of(one, fixed ? CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES : CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES);
    });
  }
};

const model::ListedProperty* find(const std::vector<model::ListedProperty>& list, std::string_view name) {
  const auto found = std::find_if(list.begin(), list.end(), [&](const auto& each) { return each.name == name; });
  return found == list.end() ? nullptr : &*found;
}

std::uint64_t number_in(const std::string& bytes) {
  std::uint64_t number = 0;
  for (std::size_t i = bytes.size(); i-- > 0;) number = number << 8 | static_cast<unsigned char>(bytes[i]);
  return number;
}

TEST_F(LiveProperties, are_told_with_their_formats_and_defaults) {
  std::string object;
  Lists lists;
  for (const PropertyRow& row : kPropertyRows) {
    SCOPED_TRACE(testing::PrintToString(row));
    if (object != row.object) {
      object = row.object;
      (void)DestroyClusterGroup(Group(OpenClusterGroup(cluster_.get(), wide("Web").c_str())).get());
      lists = lists_of(object);
    }
    const std::string access = row.access;
    const auto* settable = find(lists[0], row.name);
    const auto* fixed = find(lists[1], row.name);
    const auto* property = settable ? settable : fixed;
    ASSERT_NE(property, nullptr) << "there is none";
    if (!access.empty()) {
      EXPECT_NE(access == "read-only" ? fixed : settable, nullptr) << "not in that list";
    }
    EXPECT_EQ(property->values.front().syntax & 0xFFFF, row.format);
    if (*row.value) {
      EXPECT_EQ(number_in(property->values.front().data), std::strtoull(row.value, nullptr, 10));
    }
  }
}

TEST_F(LiveProperties, are_in_one_list_and_not_those_that_the_release_lacks) {
  for (const std::string object : {"cluster", "resource"}) {
    const Lists lists = lists_of(object);
    for (const auto& property : lists[1]) EXPECT_EQ(find(lists[0], property.name), nullptr) << property.name;
    for (const char* name : {"DynamicQuorum", "UseNetftForSharedVolumes", "ClusSvcRegroupOpeningTimeout",
                             "ClusSvcRegroupPruningTimeout", "DumpServices"})
      EXPECT_FALSE(find(lists[0], name) || find(lists[1], name)) << name;
  }
}

TEST_F(LiveProperties, begin_their_lists_in_the_order_of_real_ones) {
  for (const std::string object : {"cluster", "resource"}) {
    std::vector<std::string> expected, told;
    for (const PropertyRow& row : kPropertyRows)
      if (row.object == object && std::string_view(row.access) == "read-write") expected.emplace_back(row.name);
    const Lists lists = lists_of(object);
    for (const auto& property : lists.front()) told.push_back(property.name);
    told.resize(std::min(told.size(), expected.size()));
    EXPECT_EQ(told, expected);
  }
}

}  // namespace
}  // namespace clus::test
